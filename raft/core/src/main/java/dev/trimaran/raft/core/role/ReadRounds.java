package dev.trimaran.raft.core.role;

import dev.trimaran.base.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A leader's pending reads. A round of heartbeats confirms leadership for all reads that arrived
 * before the round started. Only one round runs at a time, and reads that arrive during a round
 * wait for the next.
 */
public final class ReadRounds {

  /**
   * A pending read.
   *
   * @param origin the node that received the read from its client
   * @param id the read's ID if {@code origin} is this node, otherwise the context ID of the
   *     follower's batch
   */
  public record Read(NodeId origin, long id) {}

  private final Set<NodeId> echoes = new HashSet<>();
  private List<Read> inRound = List.of();
  private List<Read> waiting = new ArrayList<>();
  private long context;
  private long index;

  public void add(Read read) {
    waiting.add(read);
  }

  public boolean canStart() {
    return inRound.isEmpty() && !waiting.isEmpty();
  }

  /** Starts a round for all waiting reads, which will complete with {@code readIndex}. */
  public void start(long readIndex) {
    inRound = waiting;
    waiting = new ArrayList<>();
    echoes.clear();
    context++;
    index = readIndex;
  }

  /** Returns the number of the latest round. */
  public long context() {
    return context;
  }

  public long index() {
    return index;
  }

  /** Records an echo and returns whether it is the sender's first for the round in progress. */
  public boolean echo(NodeId from, long echoed) {
    return !inRound.isEmpty() && echoed == context && echoes.add(from);
  }

  public boolean hasEchoed(NodeId node) {
    return echoes.contains(node);
  }

  /** Removes and returns the reads of the current round. */
  public List<Read> takeRound() {
    List<Read> taken = inRound;
    inRound = List.of();
    return taken;
  }

  /** Removes and returns all reads. */
  public List<Read> takeAll() {
    var all = new ArrayList<>(takeRound());
    all.addAll(waiting);
    waiting.clear();
    return all;
  }
}
