package dev.trimaran.raft.core.model;

import dev.trimaran.base.RequestFailure;

/**
 * The failure of a membership change. Use {@link #definite} to find out whether the change may
 * still take effect.
 */
public final class MemberChangeException extends RuntimeException implements RequestFailure {

  private static final long serialVersionUID = 1L;

  /** Why the change failed. */
  public enum Reason {
    /** The consensus implementation cannot change its members. */
    UNSUPPORTED,
    /** The requested configuration is not a valid target. */
    INVALID,
    /** This node is not the leader. Repeat the call on the leader. */
    NOT_LEADER,
    /** The term or the configuration has changed since the caller's view. Take a new view. */
    STALE_VIEW,
    /**
     * The leader is busy with another change or a leadership transfer, or has not yet committed an
     * entry of its term. Try again shortly.
     */
    BUSY,
    /** Too few of the new voters are responding and up to date. */
    NO_QUORUM,
    /**
     * The change began, but this node did not see it finish. A later leader may still complete the
     * change.
     */
    OUTCOME_UNKNOWN
  }

  private final Reason reason;

  public MemberChangeException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /** Returns the reason for the failure. */
  public Reason reason() {
    return reason;
  }

  /** Returns true if the change was rejected before anything was appended to the log. */
  public boolean definite() {
    return reason != Reason.OUTCOME_UNKNOWN;
  }

  @Override
  public boolean isDefinite() {
    return definite();
  }

  @Override
  public boolean isTransient() {
    return reason != Reason.UNSUPPORTED && reason != Reason.INVALID;
  }
}
