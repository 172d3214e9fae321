package dev.trimaran.events.toolkit.remote;

import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * The classification of a failed gRPC request to one node, derived from the request's status code.
 *
 * @param kind the kind of exception to throw if the request is not retried on another node
 * @param permanent whether retrying is pointless because every node would respond in the same way
 * @param certainlyNoEffect whether the request definitely had no effect and never will
 */
record Failure(Kind kind, boolean permanent, boolean certainlyNoEffect) {

  /**
   * The gRPC trailer in which the server reports that a failed request definitely wrote nothing.
   */
  private static final Metadata.Key<String> WRITTEN_TRAILER =
      Metadata.Key.of("trimaran-written", Metadata.ASCII_STRING_MARSHALLER);

  /**
   * Classifies a failed attempt.
   *
   * @param sent whether any part of the request was sent
   */
  static Failure of(StatusRuntimeException thrown, boolean sent) {
    Status status = thrown.getStatus();
    return switch (status.getCode()) {
      // The server returns RESOURCE_EXHAUSTED when a message is too large, not when it is busy.
      // That status is therefore permanent.
      case INVALID_ARGUMENT,
          NOT_FOUND,
          ALREADY_EXISTS,
          FAILED_PRECONDITION,
          OUT_OF_RANGE,
          RESOURCE_EXHAUSTED,
          UNIMPLEMENTED ->
          new Failure(Kind.INVALID, true, true);
      case UNAUTHENTICATED, PERMISSION_DENIED -> new Failure(Kind.DENIED, true, true);
      case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, ABORTED, INTERNAL, UNAVAILABLE, DATA_LOSS -> {
        boolean certainlyNoEffect = !sent || reportsNothingWritten(thrown.getTrailers());
        yield new Failure(
            certainlyNoEffect ? Kind.UNAVAILABLE : Kind.INDEFINITE, false, certainlyNoEffect);
      }
    };
  }

  private static boolean reportsNothingWritten(@Nullable Metadata trailers) {
    return trailers != null && "none".equals(trailers.get(WRITTEN_TRAILER));
  }
}
