package dev.trimaran.raft.core.state;

import dev.trimaran.base.NodeId;

/**
 * A leadership transfer in progress (dissertation, section 3.10). This state is not part of the
 * {@code Leader} object, because that object is discarded when the leader steps down, before the
 * result of the transfer is known.
 */
public final class PendingTransfer {

  private final long id;
  private final NodeId target;
  private final boolean requested;
  private int ticks;
  private boolean timeoutNowSent;

  public PendingTransfer(long id, NodeId target) {
    this(id, target, true);
  }

  private PendingTransfer(long id, NodeId target, boolean requested) {
    this.id = id;
    this.target = target;
    this.requested = requested;
  }

  /** Returns a transfer that a leader starts by itself because it is about to be demoted. */
  public static PendingTransfer forLeavingLeader(NodeId target) {
    return new PendingTransfer(0, target, false);
  }

  /** Returns whether a caller requested this transfer and is waiting for the result. */
  public boolean isRequested() {
    return requested;
  }

  public long id() {
    return id;
  }

  public NodeId target() {
    return target;
  }

  /** Counts one tick and returns whether the transfer has timed out. */
  public boolean tick(int limit) {
    ticks++;
    return ticks >= limit;
  }

  /**
   * Returns whether the leader should now send TimeoutNow, the message that makes the target start
   * an election. Returns true only once, until {@link #allowResend} is called.
   */
  public boolean shouldSendTimeoutNow() {
    boolean first = !timeoutNowSent;
    timeoutNowSent = true;
    return first;
  }

  /** Allows TimeoutNow to be sent again, in case it was lost. */
  public void allowResend() {
    timeoutNowSent = false;
  }
}
