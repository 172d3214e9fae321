package dev.trimaran.raft.client;

import dev.trimaran.base.RequestFailure;
import io.grpc.Status;
import java.net.ConnectException;

/**
 * The failure of a call. After a failed write, use {@link #definite} to find out whether the write
 * may still have taken effect.
 */
public final class KvException extends RuntimeException implements RequestFailure {

  private static final long serialVersionUID = 1L;

  /** The kind of failure. */
  public enum Kind {
    /** No endpoint could be reached, so the request was not sent. */
    UNREACHABLE,
    /**
     * The cluster is temporarily unable to process the request, for example because it has no
     * leader. The request had no effect.
     */
    UNAVAILABLE,
    /**
     * The server rejected the request. It had no effect, except that a write which exceeds the
     * quota may have been applied.
     */
    REFUSED,
    /** Authentication or authorization failed. The request had no effect. */
    DENIED,
    /** The outcome is unknown. A write may or may not have taken effect. */
    NO_ANSWER
  }

  private final Kind kind;
  private final Status.Code code;
  private final boolean definite;

  KvException(Kind kind, Status status, boolean definite) {
    super(text(status), status.getCause(), false, false);
    this.kind = kind;
    this.code = status.getCode();
    this.definite = definite;
  }

  /**
   * Converts a gRPC status to an exception, for callers that use the stubs without {@link
   * KvClient}.
   *
   * @param safe whether the call is read-only or idempotent
   */
  public static KvException of(Status status, boolean safe) {
    return GrpcFailures.of(status, safe);
  }

  /** Returns the kind of failure. */
  public Kind kind() {
    return kind;
  }

  /** Returns the gRPC status code. */
  public Status.Code code() {
    return code;
  }

  /** Returns true if the request definitely had no effect. This is always true for reads. */
  public boolean definite() {
    return definite;
  }

  /** Returns whether a retry, possibly at another endpoint, is safe and may succeed. */
  public boolean mayRetry() {
    return switch (kind) {
      case UNREACHABLE, UNAVAILABLE -> true;
      case REFUSED, DENIED -> false;
      case NO_ANSWER ->
          definite && (code == Status.Code.UNAVAILABLE || code == Status.Code.DEADLINE_EXCEEDED);
    };
  }

  /** Returns the server's error message, or a description of the client-side cause. */
  public String text() {
    String message = getMessage();
    return message == null ? code.name() : message;
  }

  private static String text(Status status) {
    String description = status.getDescription();
    Throwable cause = status.getCause();
    if (description == null
        || description.equals("io exception")
        || cause instanceof ConnectException) {
      String reason = cause == null ? null : cause.getMessage();
      return reason == null ? status.getCode().name() : reason;
    }
    return description;
  }

  @Override
  public boolean isDefinite() {
    return definite;
  }

  @Override
  public boolean isTransient() {
    return kind == Kind.REFUSED ? GrpcFailures.isOverload(this) : kind != Kind.DENIED;
  }
}
