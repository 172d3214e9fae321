package dev.trimaran.raft.node;

import dev.trimaran.base.RequestFailure;
import dev.trimaran.raft.node.requests.Failure;

/**
 * The failure of a request to a {@link RaftNode}. Use {@link #definite} to find out whether the
 * command may still have been applied.
 */
public final class RaftException extends RuntimeException implements RequestFailure {

  private static final long serialVersionUID = 1L;

  /** Why the request failed. */
  public enum Reason {
    /** No leader was found before the timeout. Nothing was appended. */
    NO_LEADER,
    /**
     * Too many requests are in flight. Nothing was appended, and the request can be retried later.
     */
    OVERLOADED,
    /**
     * This node's disk is nearly full. The request had no effect, and can be retried after space is
     * freed.
     */
    DISK_FULL,
    /** The request timed out. The command may or may not be applied. */
    TIMEOUT,
    /** A leadership transfer is in progress or has failed. */
    TRANSFER,
    /** The node has stopped: the command may or may not be applied. */
    STOPPED,
    /** The command exceeds the size limit; nothing was appended. */
    TOO_LARGE
  }

  private final Reason reason;

  public RaftException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  static RaftException of(Failure reason, String message) {
    return new RaftException(Reason.valueOf(reason.name()), message);
  }

  /** Returns the reason for the failure. */
  public Reason reason() {
    return reason;
  }

  /**
   * Returns true if the command was definitely not applied and never will be, so that it is safe to
   * retry.
   */
  public boolean definite() {
    return switch (reason) {
      case NO_LEADER, OVERLOADED, DISK_FULL, TRANSFER, TOO_LARGE -> true;
      case TIMEOUT, STOPPED -> false;
    };
  }

  @Override
  public boolean isDefinite() {
    return definite();
  }

  @Override
  public boolean isTransient() {
    return reason != Reason.TOO_LARGE && reason != Reason.STOPPED;
  }
}
