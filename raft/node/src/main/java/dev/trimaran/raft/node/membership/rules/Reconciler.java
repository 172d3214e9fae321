package dev.trimaran.raft.node.membership.rules;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.MemberList;
import java.util.Set;
import java.util.TreeSet;

/** Computes the configuration that brings a Raft group one step closer to the member list. */
public final class Reconciler {

  private Reconciler() {}

  /** Returns the configuration that every group has once it has followed the list. */
  public static Configuration target(MemberList list) {
    return new Configuration(list.voters(), Set.of(), list.learners());
  }

  /**
   * Returns the group's next configuration, which is its current one if no step is needed.
   *
   * <p>A member that the group does not know first becomes a learner, even if the list already
   * calls it a voter. An empty voter would otherwise count in quorums that it cannot serve (Raft
   * dissertation, section 4.2.1). This step also lets a new member start copying while a change of
   * voters is waiting for a majority.
   *
   * @param view the leader's view, which must not be in joint consensus
   */
  public static Configuration next(MemberList list, View view) {
    Configuration current = view.configuration();
    Configuration target = target(list);
    if (current.members().containsAll(target.members())) {
      return target;
    }
    Set<NodeId> learners = new TreeSet<>(target.members());
    learners.removeAll(current.voters());
    return new Configuration(current.voters(), Set.of(), learners);
  }
}
