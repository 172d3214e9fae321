package dev.trimaran.raft.core.state;

import dev.trimaran.base.NodeId;

/**
 * A leadership transfer in progress (dissertation, section 3.10). It is kept outside the leader's
 * role state, because the result is known only after the leader has stepped down.
 */
public final class PendingTransfer {

  private final long id;
  private final NodeId target;
  private int ticks;
  private boolean timeoutNowSent;

  public PendingTransfer(long id, NodeId target) {
    this.id = id;
    this.target = target;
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
   * Returns true if TimeoutNow has not been sent to the target yet. This call marks the message as
   * sent, so further calls return false until {@link #allowResend} is called.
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
