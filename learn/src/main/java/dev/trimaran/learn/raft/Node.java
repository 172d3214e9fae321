package dev.trimaran.learn.raft;

import dev.trimaran.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The world of one Raft node: disk, network, timer and dice. A message leaves only when everything
 * that was saved or appended <em>before</em> it is on disk.
 */
public interface Node {

  NodeId self();

  /** The other nodes, always in the same order. */
  List<NodeId> peers();

  /** The smallest number of nodes that is more than half of all, this one included. */
  int majority();

  /** The term that was saved last; 0 on a new node. */
  long savedTerm();

  /** The vote that was saved last, or null. */
  @Nullable NodeId savedVote();

  /** Writes currentTerm and votedFor to the disk. */
  void save(long term, @Nullable NodeId votedFor);

  Log log();

  /** Sends a request. The network may lose, delay or repeat it. */
  void send(NodeId to, RequestVote request);

  /** Sends a request. The network may lose, delay or repeat it. */
  void send(NodeId to, AppendEntries request);

  /** The shortest sensible election timeout, in ticks. */
  int electionTicks();

  /** A random number from 0 to {@code bound - 1}. */
  int random(int bound);

  /** Sets the election timer: {@link Raft#onElectionTimeout} comes once, after so many ticks. */
  void resetElectionTimer(int ticks);
}
