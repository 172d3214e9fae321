package dev.trimaran.raft.node.membership.rules;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Explains to an operator why a change is not complete.
 *
 * @param reports the answers of the members that are reachable
 */
public record Progress(MemberList list, Map<NodeId, NodeReport> reports, GroupNames names) {

  /** A member that keeps up with a busy group is always a few entries behind. */
  private static final int COPIED_PERCENT = 99;

  /**
   * Returns the status of every member that has not been removed.
   *
   * @param gates returns the condition that holds a leaving member back, or an empty string
   */
  public List<MemberStatus> statuses(Function<ClusterMember, String> gates) {
    List<MemberStatus> statuses = new ArrayList<>();
    for (ClusterMember member : list.members()) {
      if (member.state() != State.REMOVED) {
        String waitsFor =
            switch (member.state()) {
              case VOTER -> voter(member);
              case LEAVING -> leaving(gates.apply(member));
              default -> joining(member);
            };
        NodeReport report = reports.get(member.id());
        statuses.add(
            new MemberStatus(
                member, report != null, waitsFor, report == null ? Map.of() : report.attributes()));
      }
    }
    return statuses;
  }

  /** Returns the event that a joining member or a learner is waiting for. */
  public String joining(ClusterMember member) {
    NodeReport report = reports.get(member.id());
    if (report == null) {
      return member.hasStarted() ? "its restart or a connection to it" : "its first start";
    }
    String roles = missingRoles(member, report);
    if (!roles.isEmpty()) {
      return roles;
    }
    Set<Long> required = list.requiredGroups();
    List<Long> extra = member.groups().stream().filter(id -> !required.contains(id)).toList();
    if (!extra.isEmpty()) {
      return "the role " + names.of(extra) + " on the voters";
    }
    List<String> copying = new ArrayList<>();
    report
        .groups()
        .forEach((group, position) -> {
          long percent = 100 * position.applied() / Math.max(1, committed(group));
          if (percent < COPIED_PERCENT) {
            copying.add(names.of(group) + ": " + percent + " % copied");
          }
        });
    if (!copying.isEmpty()) {
      return String.join(", ", copying);
    }
    if (!member.hasStarted()) {
      return "its admission";
    }
    if (!report.waitsFor().isEmpty()) {
      return report.waitsFor();
    }
    return member.state() == State.LEARNER ? MemberStatus.PROMOTION : "the latest entries";
  }

  private String voter(ClusterMember member) {
    ClusterMember replacement = ListChanges.replacementOf(list, member.id()).orElse(null);
    if (replacement != null) {
      return "its replacement " + replacement.label();
    }
    NodeReport report = reports.get(member.id());
    if (report == null) {
      return member.hasStarted() ? "" : "its first start";
    }
    return missingRoles(member, report);
  }

  private String leaving(String gate) {
    List<Long> behind = list.groupsBehind(list.changedAt());
    if (!behind.isEmpty()) {
      return "the new voters to be committed in: " + names.of(behind);
    }
    return gate.isEmpty() ? "its removal" : gate;
  }

  /** Distinguishes the roles that a member lacks from the roles that it has not started yet. */
  private String missingRoles(ClusterMember member, NodeReport report) {
    List<Long> missing =
        list.requiredGroups().stream().filter(id -> !report.groups().containsKey(id)).toList();
    if (missing.isEmpty()) {
      return "";
    }
    List<Long> lacking = missing.stream().filter(id -> !member.groups().contains(id)).toList();
    if (member.hasStarted() && !lacking.isEmpty()) {
      return "the role "
          + names.of(lacking)
          + (report.waitsFor().isEmpty() ? "" : "; " + report.waitsFor());
    }
    return report.waitsFor().isEmpty() ? "its startup to finish" : report.waitsFor();
  }

  private long committed(long group) {
    long committed = 0;
    for (NodeReport report : reports.values()) {
      NodeReport.Position position = report.groups().get(group);
      committed = Math.max(committed, position == null ? 0 : position.committed());
    }
    return committed;
  }
}
