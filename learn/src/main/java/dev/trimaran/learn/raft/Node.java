package dev.trimaran.learn.raft;

import dev.trimaran.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The environment of one Raft node: its disk, network, election timer and source of random numbers.
 * When you send a message, it is held back until everything that you saved or appended
 * <em>before</em> sending it has reached the disk.
 */
public interface Node {

  /** Returns the ID of this node. */
  NodeId self();

  /** Returns the other nodes, always in the same order. */
  List<NodeId> peers();

  /** Returns the number of nodes that form a majority of the cluster, counting this node. */
  int majority();

  /** Returns the most recently saved term, or 0 on a new node. */
  long savedTerm();

  /** Returns the most recently saved vote, or null if there is none. */
  @Nullable NodeId savedVote();

  /** Writes currentTerm and votedFor to the disk. */
  void save(long term, @Nullable NodeId votedFor);

  /** Returns this node's log. */
  Log log();

  /** Sends a vote request. The network may lose, delay or duplicate it. */
  void send(NodeId to, RequestVote request);

  /** Sends entries or a heartbeat. The network may lose, delay or duplicate the message. */
  void send(NodeId to, AppendEntries request);

  /**
   * Returns the minimum election timeout that you should use, in ticks. Choose each timeout at
   * random between this value and twice this value. In the grader, a tick is 10 ms.
   */
  int electionTicks();

  /** Returns a random number from 0 to {@code bound - 1}. */
  int random(int bound);

  /**
   * Restarts the election timer, so that {@link Raft#onElectionTimeout} is called once after {@code
   * ticks} ticks. The unit is not milliseconds; see {@link #electionTicks}.
   */
  void resetElectionTimer(int ticks);
}
