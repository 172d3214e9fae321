package dev.trimaran.raft.core.model;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of a Raft group. While the membership is changing, the group is in joint consensus
 * (Raft paper, section 6). Every decision then needs a majority of the new voters and a majority of
 * the old voters.
 *
 * @param voters the voters, or the new voters during joint consensus; never empty
 * @param outgoing the old voters during joint consensus, otherwise empty
 * @param learners the members that replicate the log but do not vote or count toward a quorum
 */
public record Configuration(Set<NodeId> voters, Set<NodeId> outgoing, Set<NodeId> learners) {

  public Configuration {
    Checks.argument(!voters.isEmpty(), "a configuration must have at least one voter");
    voters = java.util.Collections.unmodifiableSet(new TreeSet<>(voters));
    outgoing = java.util.Collections.unmodifiableSet(new TreeSet<>(outgoing));
    learners = java.util.Collections.unmodifiableSet(new TreeSet<>(learners));
  }

  /** Returns a configuration that consists only of the given voters. */
  public static Configuration of(Set<NodeId> voters) {
    return new Configuration(voters, Set.of(), Set.of());
  }

  /** Returns whether the group is in joint consensus. */
  public boolean joint() {
    return !outgoing.isEmpty();
  }

  /** Returns whether the group consists of one voter and no other members. */
  public boolean single() {
    return voters.size() == 1 && outgoing.isEmpty() && learners.isEmpty();
  }

  /**
   * Returns whether the node may vote. During joint consensus, both new and old voters may vote.
   */
  public boolean isVoter(NodeId node) {
    return voters.contains(node) || outgoing.contains(node);
  }

  /** Returns all voters and learners, including the leader. */
  public Set<NodeId> members() {
    var all = new TreeSet<>(voters);
    all.addAll(outgoing);
    all.addAll(learners);
    return all;
  }
}
