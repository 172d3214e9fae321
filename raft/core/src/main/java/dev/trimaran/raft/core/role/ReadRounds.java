package dev.trimaran.raft.core.role;

import dev.trimaran.base.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The linearizable reads that are pending on a leader. Before serving a read, the leader must
 * confirm that it is still the leader. It does so by sending a numbered round of heartbeats, and
 * each follower echoes the round number in its response.
 *
 * <p>One round covers all reads that arrived before the round started. Only one round runs at a
 * time, and reads that arrive during a round wait for the next round.
 */
public final class ReadRounds {

  /**
   * A pending read.
   *
   * @param origin the node that received the read from its client
   * @param id the read's ID if {@code origin} is this node; otherwise the ID of the follower's
   *     request, which covers a batch of reads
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

  /**
   * Starts a round for all waiting reads. {@code readIndex} is the log index that must be applied
   * before these reads are served.
   */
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

  /**
   * Records that a follower has echoed a round number. Returns true if the number belongs to the
   * round in progress and this follower had not echoed it before.
   */
  public boolean recordEcho(NodeId from, long echoed) {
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
