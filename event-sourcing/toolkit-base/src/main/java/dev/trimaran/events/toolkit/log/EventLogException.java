package dev.trimaran.events.toolkit.log;

import dev.trimaran.base.RequestFailure;

/**
 * Thrown when the event store cannot complete a request. A concurrency conflict does not cause this
 * exception; it is returned as an {@link AppendResult}.
 */
public final class EventLogException extends RuntimeException implements RequestFailure {

  private static final long serialVersionUID = 1;

  /** The category of a failure, which determines how the caller can recover. */
  public enum Kind {
    /** The request had no effect and can be retried later. The store may be down or full. */
    UNAVAILABLE,
    /**
     * The request may or may not have taken effect. An append can be retried with the same event
     * ids. Before retrying a deletion or truncation, read the stream again, because the retry could
     * remove events that were appended after the first attempt.
     */
    INDEFINITE,
    /** The caller does not have the required permission. */
    DENIED,
    /**
     * The request is invalid and can never succeed. The exception's message says what is wrong, for
     * example which limit was exceeded.
     */
    INVALID
  }

  private final Kind kind;

  public EventLogException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public EventLogException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  public Kind kind() {
    return kind;
  }

  @Override
  public boolean isDefinite() {
    return kind != Kind.INDEFINITE;
  }

  @Override
  public boolean isTransient() {
    return kind == Kind.UNAVAILABLE || kind == Kind.INDEFINITE;
  }
}
