package dev.trimaran.raft.core.quorum;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Decides whether a set of nodes forms a quorum. A quorum is a majority of the voters, so any two
 * quorums overlap. During a membership change (joint consensus), a quorum must include a majority
 * of the new voters and a majority of the old voters, so that neither set can decide alone (Raft
 * paper, section 6). Learners never count.
 */
public final class Quorum {

  private final NodeId[] incoming;
  private final NodeId[] outgoing;
  private final long[] scratch;

  private Quorum(Configuration configuration) {
    incoming = configuration.voters().toArray(NodeId[]::new);
    outgoing = configuration.outgoing().toArray(NodeId[]::new);
    scratch = new long[Math.max(incoming.length, outgoing.length)];
  }

  public static Quorum of(Configuration configuration) {
    return new Quorum(configuration);
  }

  /** Returns whether the given node forms a quorum on its own. */
  public boolean isSoleVoter(NodeId node) {
    return incoming.length == 1
        && incoming[0].equals(node)
        && (outgoing.length == 0 || (outgoing.length == 1 && outgoing[0].equals(node)));
  }

  /** Returns the largest index that a quorum has reached, given the index of each voter. */
  public long reachedIndex(ToLongFunction<NodeId> match) {
    long index = majorityIndex(incoming, match);
    return outgoing.length == 0 ? index : Math.min(index, majorityIndex(outgoing, match));
  }

  /** Returns whether the voters that satisfy the predicate form a quorum. */
  public boolean isReachedBy(Predicate<NodeId> predicate) {
    return hasMajority(incoming, predicate)
        && (outgoing.length == 0 || hasMajority(outgoing, predicate));
  }

  /** Returns the state of an election, given the votes received so far (true if granted). */
  public VoteResult tally(Map<NodeId, Boolean> votes) {
    if (isReachedBy(voter -> Boolean.TRUE.equals(votes.get(voter)))) {
      return VoteResult.WON;
    }
    boolean possible = isReachedBy(voter -> !Boolean.FALSE.equals(votes.get(voter)));
    return possible ? VoteResult.PENDING : VoteResult.LOST;
  }

  private long majorityIndex(NodeId[] voters, ToLongFunction<NodeId> match) {
    for (int i = 0; i < voters.length; i++) {
      scratch[i] = match.applyAsLong(voters[i]);
    }
    Arrays.sort(scratch, 0, voters.length);
    return scratch[(voters.length - 1) / 2];
  }

  private static boolean hasMajority(NodeId[] voters, Predicate<NodeId> predicate) {
    int count = 0;
    for (NodeId voter : voters) {
      if (predicate.test(voter)) {
        count++;
      }
    }
    return count > voters.length / 2;
  }
}
