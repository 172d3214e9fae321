package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.node.model.MemberList;
import java.util.Map;
import java.util.Set;

/** The configuration of a node's {@link Membership}. */
public final class MembershipConfig {

  private final RaftNodeConfig raft;
  private final MemberList known;
  private final String name;
  private final Set<Long> groups;
  private final Map<Long, String> groupNames;

  private MembershipConfig(
      RaftNodeConfig raft,
      MemberList known,
      String name,
      Set<Long> groups,
      Map<Long, String> groupNames) {
    Checks.argument(
        !groups.contains(MemberList.GROUP),
        "group " + MemberList.GROUP + " replicates the member list; choose another group ID");
    this.raft = raft;
    this.known = known;
    this.name = name;
    this.groups = Set.copyOf(groups);
    this.groupNames = Map.copyOf(groupNames);
  }

  /**
   * Returns the configuration for a node that runs one group.
   *
   * @param raft the group's configuration. The list's own group uses the same node ID, cluster ID,
   *     timeouts and {@code rejoin} setting.
   * @param known the {@linkplain MemberList#founding founding list}, or any later list of this
   *     cluster. The node uses the list on its disk instead if that list is newer.
   */
  public static MembershipConfig of(RaftNodeConfig raft, MemberList known) {
    return new MembershipConfig(raft, known, "", Set.of(raft.group()), Map.of());
  }

  /** Returns a copy for a node that runs the given groups, in addition to the list's own group. */
  public MembershipConfig withGroups(Set<Long> ids) {
    return new MembershipConfig(raft, known, name, ids, groupNames);
  }

  /**
   * Returns a copy in which the node reports the given name, instead of keeping its listed name.
   */
  public MembershipConfig withName(String newName) {
    return new MembershipConfig(raft, known, newName, groups, groupNames);
  }

  /**
   * Returns a copy that names each group after its role in messages. Include the groups that only
   * other nodes run.
   */
  public MembershipConfig withGroupNames(Map<Long, String> names) {
    return new MembershipConfig(raft, known, name, groups, names);
  }

  /**
   * Returns the configuration of the list's own group, for {@link RaftGroups#inspect} and {@link
   * RaftGroups#recover}.
   */
  public RaftNodeConfig listGroup() {
    return ListGroup.config(raft, known);
  }

  RaftNodeConfig raft() {
    return raft;
  }

  MemberList known() {
    return known;
  }

  String name() {
    return name;
  }

  Set<Long> groups() {
    return groups;
  }

  Map<Long, String> groupNames() {
    return groupNames;
  }
}
