package dev.trimaran.raft.node.model;

import dev.trimaran.base.RequestFailure;

/**
 * The failure of a membership change. The member list is unchanged, unless the reason is {@link
 * Reason#OUTCOME_UNKNOWN}. The message says what failed and what to do next.
 */
public final class MembershipException extends RuntimeException implements RequestFailure {

  private static final long serialVersionUID = 1L;

  /** Why the change failed. */
  public enum Reason {
    /** No such member exists, or the member has been removed. */
    NOT_FOUND,
    /** A name or an address is malformed, or the member's state does not allow the change. */
    INVALID,
    /** The ID belongs to a current or former member. */
    DUPLICATE_ID,
    /** Another member has the name. */
    DUPLICATE_NAME,
    /** Another member has one of the addresses. */
    DUPLICATE_ADDRESS,
    /** The cluster has the maximum number of members. */
    TOO_MANY_MEMBERS,
    /** Only a learner can be promoted. */
    NOT_LEARNER,
    /** The learner has not caught up yet. The promotion can be retried later. */
    NOT_CAUGHT_UP,
    /** The remaining voters would not have a live majority. */
    NO_QUORUM,
    /** A founder has not yet reported its first start to the member list. */
    UPGRADE_PENDING,
    /** The list has no leader or kept changing concurrently. The change can be retried. */
    UNAVAILABLE,
    /** The request timed out or the node stopped. The change may or may not take effect. */
    OUTCOME_UNKNOWN
  }

  private final Reason reason;

  /** Creates an exception without a stack trace. */
  public MembershipException(Reason reason, String message) {
    super(message, null, false, false);
    this.reason = reason;
  }

  /** Returns the reason for the failure. */
  public Reason reason() {
    return reason;
  }

  @Override
  public boolean isDefinite() {
    return reason != Reason.OUTCOME_UNKNOWN;
  }

  @Override
  public boolean isTransient() {
    return switch (reason) {
      case NOT_CAUGHT_UP, NO_QUORUM, UPGRADE_PENDING, UNAVAILABLE, OUTCOME_UNKNOWN -> true;
      case NOT_FOUND,
          INVALID,
          DUPLICATE_ID,
          DUPLICATE_NAME,
          DUPLICATE_ADDRESS,
          TOO_MANY_MEMBERS,
          NOT_LEARNER ->
          false;
    };
  }
}
