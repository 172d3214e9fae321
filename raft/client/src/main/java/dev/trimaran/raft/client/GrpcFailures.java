package dev.trimaran.raft.client;

import io.grpc.Status;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Classifies a gRPC status by whether the request may have been executed. */
final class GrpcFailures {

  /**
   * The error messages which, in a status with the code {@code UNAVAILABLE}, guarantee that the
   * server did not execute the request.
   */
  private static final Set<String> NOT_EXECUTED_MESSAGES =
      Set.of("etcdserver: no leader", "etcdserver: not capable");

  /**
   * The error of a learner, which another endpoint does not share. Its status code differs between
   * etcd's releases.
   */
  private static final String LEARNER_MESSAGE = "etcdserver: rpc not supported for learner";

  private GrpcFailures() {}

  /**
   * Converts the status of a failed attempt to an exception.
   *
   * @param idempotent whether the call is read-only or idempotent
   */
  static KvException of(Status status, boolean idempotent) {
    if (LEARNER_MESSAGE.equals(status.getDescription())) {
      return new KvException(KvException.Kind.UNAVAILABLE, status, true);
    }
    return switch (status.getCode()) {
      case INVALID_ARGUMENT,
          NOT_FOUND,
          ALREADY_EXISTS,
          FAILED_PRECONDITION,
          OUT_OF_RANGE,
          RESOURCE_EXHAUSTED,
          DATA_LOSS,
          UNIMPLEMENTED ->
          new KvException(KvException.Kind.REFUSED, status, true);
      case UNAUTHENTICATED, PERMISSION_DENIED ->
          new KvException(KvException.Kind.DENIED, status, true);
      case UNAVAILABLE -> unavailable(status, idempotent);
      case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, ABORTED, INTERNAL ->
          new KvException(KvException.Kind.NO_ANSWER, status, idempotent);
    };
  }

  private static KvException unavailable(Status status, boolean idempotent) {
    if (neverSent(status.getCause())) {
      return new KvException(KvException.Kind.UNREACHABLE, status, true);
    }
    String text = status.getDescription();
    if (text != null && NOT_EXECUTED_MESSAGES.contains(text)) {
      return new KvException(KvException.Kind.UNAVAILABLE, status, true);
    }
    return new KvException(KvException.Kind.NO_ANSWER, status, idempotent);
  }

  private static boolean neverSent(@Nullable Throwable cause) {
    return cause instanceof ConnectException
        || cause instanceof UnknownHostException
        || cause instanceof UnresolvedAddressException;
  }
}
