package dev.trimaran.raft.core.model;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * The members of a group. In joint consensus (section 6) {@code outgoing} has the old voters, and
 * every decision needs a majority of both sets; otherwise it is empty.
 *
 * @param voters the voters (in joint consensus, the incoming ones); never empty
 * @param outgoing the old voters while joint, else empty
 * @param learners replicate the log, but neither vote nor count towards a quorum
 */
public record Configuration(Set<NodeId> voters, Set<NodeId> outgoing, Set<NodeId> learners) {

  public Configuration {
    Checks.argument(!voters.isEmpty(), "a configuration must have at least one voter");
    voters = java.util.Collections.unmodifiableSet(new TreeSet<>(voters));
    outgoing = java.util.Collections.unmodifiableSet(new TreeSet<>(outgoing));
    learners = java.util.Collections.unmodifiableSet(new TreeSet<>(learners));
  }

  /** A plain configuration of voters. */
  public static Configuration of(Set<NodeId> voters) {
    return new Configuration(voters, Set.of(), Set.of());
  }

  public boolean joint() {
    return !outgoing.isEmpty();
  }

  /** Whether there is one voter and nobody else to replicate to. */
  public boolean single() {
    return voters.size() == 1 && outgoing.isEmpty() && learners.isEmpty();
  }

  public boolean isVoter(NodeId node) {
    return voters.contains(node) || outgoing.contains(node);
  }

  /** All nodes that have the log, the leader included. */
  public Set<NodeId> members() {
    var all = new TreeSet<>(voters);
    all.addAll(outgoing);
    all.addAll(learners);
    return all;
  }
}
