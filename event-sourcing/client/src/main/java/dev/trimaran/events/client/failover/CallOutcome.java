package dev.trimaran.events.client.failover;

/** The result of a call, after all of its attempts. */
public sealed interface CallOutcome<T> {

  /**
   * A node responded.
   *
   * @param mayBeDuplicate whether an earlier, failed attempt may also have taken effect
   */
  record Succeeded<T>(T value, boolean mayBeDuplicate) implements CallOutcome<T> {}

  /**
   * No attempt succeeded.
   *
   * @param last the failure of the last attempt
   * @param mostInformative the last error that a node sent, or {@code last} if no node responded
   * @param isDefinite whether it is certain that no attempt took effect
   */
  record Failed<T>(
      Reason reason,
      CallFailure last,
      CallFailure mostInformative,
      int attempts,
      boolean isDefinite)
      implements CallOutcome<T> {}

  /** The reason why no further attempt was made. */
  enum Reason {
    NOT_RETRYABLE,
    /** The only round has ended, or the deadline has passed. */
    EXHAUSTED,
    CLOSED,
    /** The thread was interrupted. Its interrupt status is still set. */
    INTERRUPTED
  }
}
