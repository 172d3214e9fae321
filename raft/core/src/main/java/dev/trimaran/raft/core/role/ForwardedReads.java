package dev.trimaran.raft.core.role;

import java.util.ArrayList;
import java.util.List;

/**
 * The linearizable reads that are pending on a follower. Before serving a read, the follower must
 * ask the leader for a read index, which is the log index that the follower must apply first.
 *
 * <p>One request to the leader covers a whole batch of reads, and only one request is outstanding
 * at a time. Reads that arrive while a request is outstanding wait and form the next batch. Each
 * request carries a context ID, which the leader copies into its response.
 */
public final class ForwardedReads {

  private List<Long> forwarded = List.of();
  private List<Long> waiting = new ArrayList<>();
  private long context;
  private int ticks;

  public void add(long id) {
    waiting.add(id);
  }

  public boolean canForward() {
    return forwarded.isEmpty() && !waiting.isEmpty();
  }

  boolean awaitsResponse() {
    return !forwarded.isEmpty();
  }

  /**
   * Marks all waiting reads as forwarded to the leader. {@code newContext} is the context ID of the
   * request that is sent for these reads.
   */
  public void forward(long newContext) {
    forwarded = waiting;
    waiting = new ArrayList<>();
    context = newContext;
    ticks = 0;
  }

  /** Returns whether a response with this context ID belongs to the currently forwarded batch. */
  public boolean isForwarded(long responseContext) {
    return !forwarded.isEmpty() && context == responseContext;
  }

  /** Removes and returns the forwarded batch. */
  public List<Long> takeForwarded() {
    List<Long> taken = forwarded;
    forwarded = List.of();
    return taken;
  }

  /** Removes and returns all reads, both forwarded and waiting. */
  public List<Long> takeAll() {
    var all = new ArrayList<>(takeForwarded());
    all.addAll(waiting);
    waiting.clear();
    return all;
  }

  /**
   * Counts one clock tick. Returns true if the forwarded batch has waited at least {@code timeout}
   * ticks for the leader's response.
   */
  public boolean tick(int timeout) {
    if (forwarded.isEmpty()) {
      return false;
    }
    ticks++;
    return ticks >= timeout;
  }
}
