package dev.trimaran.raft.node.membership.rules;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberList.Group;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NewMember;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The transitions of the member list. Each method returns the next list, returns the same list if
 * there is nothing to do, or throws a {@link MembershipException}.
 *
 * <ol>
 *   <li>A member's state only moves forward, and an ID is never reused. A node that replays the log
 *       could otherwise find its own ID among the voters of an old configuration.
 *   <li>A new member counts in no quorum until it has caught up, so a mistyped address cannot cost
 *       the quorum (Raft dissertation, section 4.2.1).
 *   <li>A replacement promotes the new member and demotes the old one in the same version, so the
 *       groups need only one joint configuration.
 *   <li>After a removal, a majority of the voters must be running each group. The change could
 *       otherwise never commit.
 *   <li>A change waits until every voter that stays has reported the groups in its directory.
 *   <li>A member is removed only after every group has demoted it. Peers reject a removed member,
 *       and a group that still counted it could lose its quorum.
 *   <li>A group's first voters are recorded once. Two different first configurations could elect
 *       two leaders. They are chosen again only if they can never elect one.
 * </ol>
 */
public final class ListChanges {

  /** The lowest protocol release that a started member has in a stored list. */
  private static final int FIRST_RELEASE = 2;

  /**
   * The protocol release that this node reports. It is 3 for 0.7.0 and 0.8.0, and 4 since 0.9.0.
   */
  public static final int RELEASE = 4;

  /** The maximum number of members that have not been removed. */
  static final int MAX_MEMBERS = 64;

  private ListChanges() {}

  /** Adds a member with the given ID, optionally as the replacement of a voter. */
  public static MemberList add(
      MemberList list, NodeId id, NewMember member, @Nullable NodeId replaces) {
    MemberSyntax.checkName(member.name());
    List<String> addresses = MemberSyntax.checkAddresses(member.addresses());
    if (replaces != null) {
      requireReplaceable(list, replaces);
    }
    if (list.member(id).isPresent()) {
      throw new MembershipException(
          Reason.DUPLICATE_ID,
          "the ID " + id + " belongs to a current or former member; choose a new ID");
    }
    if (!isNameFree(list, id, member.name())) {
      throw new MembershipException(
          Reason.DUPLICATE_NAME,
          "a member named "
              + member.name()
              + " already exists; choose another name, or remove"
              + " that member first");
    }
    requireFreeAddresses(list, id, addresses);
    if (list.voters().size() + list.learners().size() >= MAX_MEMBERS) {
      throw new MembershipException(
          Reason.TOO_MANY_MEMBERS,
          "the cluster has the maximum of " + MAX_MEMBERS + " members; remove a member first");
    }
    requireFoundersStarted(list, replaces == null ? Set.of() : Set.of(replaces));
    State state = member.isLearner() ? State.LEARNER : State.JOINING;
    return with(
        list,
        List.of(new ClusterMember(id, member.name(), addresses, state, 0, Set.of(), replaces)));
  }

  /** Throws unless the member is a learner that an operator may promote. */
  public static ClusterMember requireLearner(MemberList list, NodeId id) {
    ClusterMember member = requireActive(list, id);
    if (member.state() != State.LEARNER) {
      throw new MembershipException(
          Reason.NOT_LEARNER,
          member.label()
              + (member.state() == State.VOTER
                  ? " is already a voter"
                  : " is joining and becomes a voter automatically once it has caught up")
              + "; only a learner can be promoted");
    }
    return member;
  }

  /** Makes a member that has caught up a voter, and demotes the voter that it replaces. */
  public static MemberList promote(MemberList list, NodeId id) {
    ClusterMember member = requireActive(list, id);
    List<ClusterMember> changed = new ArrayList<>(List.of(member.withState(State.VOTER)));
    Optional.ofNullable(member.replaces())
        .flatMap(list::member)
        .filter(ClusterMember::isActive)
        .ifPresent(old -> changed.add(old.withState(State.LEAVING)));
    return with(list, changed);
  }

  /** Begins the removal of members. The caller must also call {@link #requireLiveMajority}. */
  public static MemberList remove(MemberList list, Set<NodeId> ids) {
    List<ClusterMember> leaving = new ArrayList<>();
    for (NodeId id : new TreeSet<>(ids)) {
      leaving.add(requireListed(list, id).withState(State.LEAVING));
    }
    if (ids.containsAll(list.voters())) {
      throw new MembershipException(
          Reason.NO_QUORUM, "a cluster needs at least one voter; add another member first");
    }
    if (ids.stream().anyMatch(list.voters()::contains)) {
      requireFoundersStarted(list, ids);
    }
    return with(list, leaving);
  }

  /**
   * Throws unless a majority of the voters of {@code next} is running each group (rule 4).
   *
   * @param reports the answers of the voters that are reachable
   */
  public static void requireLiveMajority(
      MemberList list, MemberList next, Map<NodeId, NodeReport> reports, GroupNames names) {
    Set<Long> groups = new TreeSet<>(next.requiredGroups());
    for (long group : list.requiredGroups()) {
      // A group that works today must not be abandoned by removing all the members that run it.
      if (hasMajority(list, list.voters(), member -> member.groups().contains(group))) {
        groups.add(group);
      }
    }
    for (long group : groups) {
      List<String> missing = new ArrayList<>();
      for (NodeId voter : next.voters()) {
        NodeReport report = reports.get(voter);
        String label = requireListed(next, voter).label();
        if (report == null) {
          missing.add(label + " does not answer");
        } else if (!report.groups().containsKey(group)) {
          missing.add(label + " does not run " + names.of(group));
        }
      }
      int voters = next.voters().size();
      if (voters - missing.size() <= voters / 2) {
        throw new MembershipException(
            Reason.NO_QUORUM,
            "the removal would cost the quorum: only "
                + (voters - missing.size())
                + " of the "
                + voters
                + " remaining voters would be available ("
                + String.join(", ", missing)
                + "); start or remove the unavailable members first");
      }
    }
  }

  /** Completes the removal of leaving members, once every group has demoted them (rule 6). */
  public static MemberList finishRemoval(MemberList list, Set<NodeId> ids) {
    if (!list.isSettled()) {
      return list;
    }
    List<ClusterMember> removed =
        list.members().stream()
            .filter(member -> member.state() == State.LEAVING && ids.contains(member.id()))
            .map(member -> member.withState(State.REMOVED))
            .toList();
    MemberList next = with(list, removed);
    return with(
        list, removed, list.groups().stream().map(group -> refounded(next, group)).toList());
  }

  /**
   * Chooses new first voters for a group that was never established and whose first voters no
   * longer have a majority. A role that one node once enabled by mistake could otherwise never be
   * used after the machines have been replaced.
   */
  private static Group refounded(MemberList list, Group group) {
    boolean canElect =
        hasMajority(list, group.firstVoters(), member -> member.state() != State.REMOVED);
    return group.established() || canElect ? group : new Group(group.id(), list.voters(), false, 0);
  }

  private static Group established(MemberList list, Group group) {
    return hasMajority(list, group.firstVoters(), member -> member.groups().contains(group.id()))
        ? new Group(group.id(), group.firstVoters(), true, group.settledAt())
        : group;
  }

  private static boolean hasMajority(
      MemberList list, Set<NodeId> voters, Predicate<ClusterMember> condition) {
    return voters.stream().flatMap(id -> list.member(id).stream()).filter(condition).count()
        > voters.size() / 2;
  }

  /** Changes a member's peer addresses. */
  public static MemberList update(MemberList list, NodeId id, List<String> addresses) {
    List<String> checked = MemberSyntax.checkAddresses(addresses);
    ClusterMember member = requireActive(list, id);
    requireFreeAddresses(list, id, checked);
    requireFoundersStarted(list, Set.of());
    return with(list, List.of(member.withAddresses(checked)));
  }

  /**
   * Records a member's release, name and groups. A group that is new to the list gets the current
   * voters as its first voters (rule 7).
   *
   * @param name the member's own name; ignored if it is empty or belongs to another member
   * @param stored the groups that have files on the member, whether or not they are running. Such a
   *     group began with the founders, and the list must record that before the members change.
   */
  public static MemberList report(
      MemberList list, NodeId id, String name, Set<Long> running, Set<Long> stored) {
    ClusterMember member = list.member(id).filter(ClusterMember::isActive).orElse(null);
    if (member == null) {
      return list;
    }
    String listed = name.isEmpty() || !isNameFree(list, id, name) ? member.name() : name;
    var reported =
        new ClusterMember(
            id, listed, member.addresses(), member.state(), RELEASE, running, member.replaces());
    Set<Long> known = new TreeSet<>(running);
    known.addAll(stored);
    List<Group> groups = new ArrayList<>(list.groups());
    known.stream()
        .filter(group -> list.group(group).isEmpty())
        .forEach(group -> groups.add(new Group(group, list.voters(), stored.contains(group), 0)));
    MemberList next = with(list, List.of(reported));
    groups.replaceAll(group -> established(next, group));
    return with(list, List.of(reported), groups);
  }

  /** Records that a group has committed the configuration of the given list version. */
  public static MemberList settle(MemberList list, long group, long version) {
    return with(
        list,
        List.of(),
        list.groups().stream()
            .map(each ->
                each.id() == group && each.settledAt() < Math.min(version, list.changedAt())
                    ? new Group(group, each.firstVoters(), true, version)
                    : each)
            .toList());
  }

  /**
   * Replaces the replicated list with a newer list from a node's disk, at the founding or after a
   * recovery. Members that only the replicated list knows are removed. This is the only transition
   * that may move a state backward, because the survivor of a recovery may have been leaving.
   */
  public static MemberList impose(@Nullable MemberList list, MemberList newer) {
    if (list == null) {
      return newer;
    }
    List<ClusterMember> members = new ArrayList<>(newer.members());
    list.members().stream()
        .filter(member -> newer.member(member.id()).isEmpty())
        .forEach(member -> members.add(member.withState(State.REMOVED)));
    List<Group> groups = new ArrayList<>(newer.groups());
    list.groups().stream().filter(group -> newer.group(group.id()).isEmpty()).forEach(groups::add);
    return new MemberList(newer.version() + 1, newer.changedAt(), members, groups);
  }

  /** Returns whether the member {@code id} may have the name. */
  public static boolean isNameFree(MemberList list, NodeId id, String name) {
    return name.isEmpty()
        || list.active().stream()
            .noneMatch(other -> !other.id().equals(id) && other.name().equals(name));
  }

  private static void requireFreeAddresses(MemberList list, NodeId id, List<String> addresses) {
    for (ClusterMember other : list.active()) {
      for (String address : addresses) {
        if (!other.id().equals(id)
            && other.addresses().stream().anyMatch(address::equalsIgnoreCase)) {
          throw new MembershipException(
              Reason.DUPLICATE_ADDRESS,
              "the peer address "
                  + address
                  + " belongs to the member "
                  + other.label()
                  + "; choose another address, or remove that member first");
        }
      }
    }
  }

  private static void requireReplaceable(MemberList list, NodeId id) {
    ClusterMember old = requireActive(list, id);
    if (old.state() != State.VOTER) {
      throw new MembershipException(
          Reason.INVALID,
          old.label()
              + " is not a voter, so it cannot be replaced; remove it and add the new member");
    }
    replacementOf(list, id)
        .ifPresent(other -> {
          throw new MembershipException(
              Reason.INVALID,
              old.label()
                  + " is already being replaced by "
                  + other.label()
                  + "; remove "
                  + other.label()
                  + " to cancel that replacement");
        });
  }

  /** Returns the member that will replace a voter once it has caught up. */
  static Optional<ClusterMember> replacementOf(MemberList list, NodeId voter) {
    return list.active().stream()
        .filter(member -> member.state() != State.VOTER && voter.equals(member.replaces()))
        .findFirst();
  }

  /**
   * A founder's directory of release 0.1.0 or 0.2.0 may have groups that the list does not know
   * until that founder has reported them. Such groups would not follow a change.
   */
  private static void requireFoundersStarted(MemberList list, Set<NodeId> leaving) {

    List<String> old =
        list.members().stream()
            .filter(member -> member.state() == State.VOTER && member.release() < FIRST_RELEASE)
            .filter(member ->
                !leaving.contains(member.id()) && replacementOf(list, member.id()).isEmpty())
            .map(ClusterMember::label)
            .toList();
    if (!old.isEmpty()) {
      throw new MembershipException(
          Reason.UPGRADE_PENDING,
          "members cannot be changed until every founder has started, and these founders have not: "
              + String.join(", ", old)
              + "; start them, or remove all of them in one request");
    }
  }

  private static ClusterMember requireListed(MemberList list, NodeId id) {
    ClusterMember member =
        list.member(id)
            .orElseThrow(
                () -> new MembershipException(Reason.NOT_FOUND, "no member has the ID " + id));
    if (member.state() == State.REMOVED) {
      throw new MembershipException(Reason.NOT_FOUND, member.label() + " has been removed");
    }
    return member;
  }

  private static ClusterMember requireActive(MemberList list, NodeId id) {
    ClusterMember member = requireListed(list, id);
    if (!member.isActive()) {
      throw new MembershipException(Reason.NOT_FOUND, member.label() + " is leaving the cluster");
    }
    return member;
  }

  private static MemberList with(MemberList list, List<ClusterMember> changed) {
    return with(list, changed, list.groups());
  }

  /** Returns the next version, in which the changed members replace or follow the listed ones. */
  private static MemberList with(MemberList list, List<ClusterMember> changed, List<Group> groups) {
    Map<NodeId, ClusterMember> members = new LinkedHashMap<>();
    list.members().forEach(member -> members.put(member.id(), member));
    for (ClusterMember member : changed) {
      ClusterMember before = members.put(member.id(), member);
      Checks.that(
          before == null || before.state().compareTo(member.state()) <= 0,
          "a member's state must only move forward");
    }
    var next =
        new MemberList(list.version(), list.changedAt(), List.copyOf(members.values()), groups);
    if (next.equals(list)) {
      return list;
    }
    long version = list.version() + 1;
    boolean sameTarget = Reconciler.target(next).equals(Reconciler.target(list));
    return new MemberList(version, sameTarget ? list.changedAt() : version, next.members(), groups);
  }
}
