package dev.trimaran.raft.core.role;

import java.util.ArrayList;
import java.util.List;

/**
 * A follower's pending reads. One batch at a time is forwarded to the leader, identified by a
 * context ID. Reads that arrive in the meantime form the next batch.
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

  /** Marks the waiting reads as forwarded under a new context ID. */
  public void forward(long newContext) {
    forwarded = waiting;
    waiting = new ArrayList<>();
    context = newContext;
    ticks = 0;
  }

  public boolean isForwarded(long answeredContext) {
    return !forwarded.isEmpty() && context == answeredContext;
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

  /** Counts one tick and returns whether the forwarded batch has timed out. */
  public boolean tick(int timeout) {
    if (forwarded.isEmpty()) {
      return false;
    }
    ticks++;
    return ticks >= timeout;
  }
}
