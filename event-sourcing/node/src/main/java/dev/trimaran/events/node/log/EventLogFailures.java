package dev.trimaran.events.node.log;

import dev.trimaran.events.node.api.protocol.Failures;
import dev.trimaran.raft.node.RaftException;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Converts failures to gRPC statuses. For a failed append, a trailer tells the client whether the
 * append definitely had no effect.
 */
public final class EventLogFailures {

  /**
   * The trailer that is set to {@code none} if the append definitely had no effect and never will.
   */
  private static final Metadata.Key<String> WRITTEN =
      Metadata.Key.of("trimaran-written", Metadata.ASCII_STRING_MARSHALLER);

  private EventLogFailures() {}

  /**
   * Converts the failure of a write. Clients take {@code RESOURCE_EXHAUSTED} with the trailer for a
   * full store, so a write that is too large must have another status code.
   */
  public static StatusRuntimeException forAppend(Throwable failure) {
    Throwable cause = unwrapped(failure);
    StatusRuntimeException status = Failures.of(cause);
    if (cause instanceof RaftException raft && !raft.definite()) {
      return status;
    }
    Metadata trailers = new Metadata();
    @Nullable Metadata existing = status.getTrailers();
    if (existing != null) {
      trailers.merge(existing);
    }
    trailers.put(WRITTEN, "none");
    return status.getStatus().asRuntimeException(trailers);
  }

  static StatusRuntimeException forRead(Throwable failure) {
    Throwable cause = unwrapped(failure);
    return cause instanceof IOException
        ? unavailable("a read failed on this node: " + cause.getMessage())
        : Failures.of(cause);
  }

  /** Returns the status for a call that this node cannot serve but another node might. */
  static StatusRuntimeException unavailable(String reason) {
    return Status.UNAVAILABLE.withDescription(reason).asRuntimeException();
  }

  private static Throwable unwrapped(Throwable failure) {
    boolean wrapped =
        failure instanceof CompletionException || failure instanceof ExecutionException;
    Throwable cause = failure.getCause();
    return wrapped && cause != null ? unwrapped(cause) : failure;
  }
}
