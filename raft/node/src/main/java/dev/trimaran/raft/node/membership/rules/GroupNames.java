package dev.trimaran.raft.node.membership.rules;

import dev.trimaran.raft.node.model.MemberList;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/** The names of the Raft groups in messages. */
public record GroupNames(Map<Long, String> names) {

  String of(long group) {
    return names.getOrDefault(group, group == MemberList.GROUP ? "members" : "group " + group);
  }

  String of(Collection<Long> groups) {
    return groups.stream().map(this::of).distinct().collect(Collectors.joining(", "));
  }
}
