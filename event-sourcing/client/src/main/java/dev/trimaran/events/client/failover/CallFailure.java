package dev.trimaran.events.client.failover;

import dev.trimaran.base.codec.Address;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Optional;

/**
 * The classification of a failed request to one node.
 *
 * @param wasSent whether any part of the request may have been sent
 */
public record CallFailure(StatusRuntimeException cause, boolean wasSent) {

  /** Returns the value of a gRPC trailer, or an empty string if the trailer is missing. */
  public static String trailer(StatusRuntimeException failure, String name) {
    Metadata trailers = Objects.requireNonNullElseGet(failure.getTrailers(), Metadata::new);
    return Objects.requireNonNullElse(
        trailers.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER)), "");
  }

  /** Returns KurrentDB's name for the error, such as {@code not-leader}, or an empty string. */
  public static String kind(StatusRuntimeException failure) {
    return trailer(failure, "exception");
  }

  /**
   * Returns the status code, which is {@code UNAVAILABLE} for every failed connection. gRPC itself
   * reports {@code UNKNOWN} if the connection closes just as it writes a frame.
   */
  public Status.Code code() {
    Status status = cause.getStatus();
    return status.getCause() instanceof ClosedChannelException
        ? Status.Code.UNAVAILABLE
        : status.getCode();
  }

  /** Returns whether a node sent the error. Every gRPC response has a content type. */
  public boolean isResponse() {
    return !trailer(cause, "content-type").isEmpty();
  }

  /** Returns whether the node is unreachable or cannot serve requests at present. */
  public boolean isUnavailable() {
    return code() == Status.Code.UNAVAILABLE;
  }

  /** Returns whether the connection failed after the request was sent. */
  public boolean isConnectionLost() {
    return isUnavailable() && wasSent && !isResponse();
  }

  /** Returns whether a follower rejected a request that only the leader serves. */
  public boolean isNotLeader() {
    return kind(cause).equals("not-leader");
  }

  /** Returns whether authentication or authorization failed. */
  public boolean isDenied() {
    return code() == Status.Code.UNAUTHENTICATED || code() == Status.Code.PERMISSION_DENIED;
  }

  /**
   * Returns whether a write was rejected because the store is full, so that it can succeed once the
   * store has room. An oversized message has the same status code, but the transport rejects it
   * without the trailer.
   */
  public boolean isStoreFull() {
    return code() == Status.Code.RESOURCE_EXHAUSTED && reportsNothingWritten();
  }

  /** Returns whether an immediate retry is pointless because every node would respond alike. */
  public boolean isPermanent() {
    return switch (code()) {
      case NOT_FOUND -> !isNotLeader();
      // RESOURCE_EXHAUSTED means an oversized message or a full store, but never a busy server.
      case INVALID_ARGUMENT,
          ALREADY_EXISTS,
          FAILED_PRECONDITION,
          OUT_OF_RANGE,
          RESOURCE_EXHAUSTED,
          UNIMPLEMENTED,
          UNAUTHENTICATED,
          PERMISSION_DENIED ->
          true;
      case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, ABORTED, INTERNAL, UNAVAILABLE, DATA_LOSS ->
          false;
    };
  }

  /**
   * Returns whether the request definitely had no effect and never will. Otherwise its outcome is
   * unknown.
   */
  public boolean isDefinite() {
    return !wasSent || isPermanent() || isNotLeader() || reportsNothingWritten();
  }

  private boolean reportsNothingWritten() {
    return trailer(cause, "trimaran-written").equals("none");
  }

  /** Returns the {@code host:port} of the leader, if the node named one. */
  Optional<String> leader() {
    String host = trailer(cause, "leader-endpoint-host");
    return host.isEmpty()
        ? Optional.empty()
        : Optional.of(Address.format(host, trailer(cause, "leader-endpoint-port")));
  }
}
