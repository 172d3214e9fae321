package dev.trimaran.learn.parts;

import dev.trimaran.base.NodeId;
import java.util.Set;

/** The leader for which a {@link Reads} instance works. */
public interface ReadLeader {

  /** Returns the ID of the leader. */
  NodeId self();

  /** Returns the leader's term. */
  long term();

  /** Returns the index of the last entry that the leader knows to be committed. */
  long commitIndex();

  /** Returns the term of the entry at the commit index, or 0 if that index is 0. */
  long commitTerm();

  /** Returns whether these nodes form a majority. The leader counts only if it is in the set. */
  boolean isMajority(Set<NodeId> nodes);

  /**
   * Sends a heartbeat to every follower, and returns the number of this round, which is greater
   * than all earlier numbers. The periodic heartbeats repeat the latest number, so a lost heartbeat
   * does not need a new round.
   */
  long startRound();

  /**
   * Lets the node answer a read as soon as it has applied the entry at {@code index}.
   *
   * @throws IllegalArgumentException if no read with this ID is waiting
   */
  void serve(long id, long index);
}
