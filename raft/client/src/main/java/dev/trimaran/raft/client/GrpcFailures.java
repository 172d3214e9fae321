package dev.trimaran.raft.client;

import io.grpc.Status;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Classifies a gRPC status by whether the request may have been executed. */
final class GrpcFailures {

  /**
   * The error messages which, in a status with the code {@code UNAVAILABLE}, guarantee that the
   * server did not execute the request.
   */
  private static final Set<String> NOT_EXECUTED_MESSAGES =
      Set.of("etcdserver: no leader", "etcdserver: not capable");

  /** Gives the same guarantee for the conditions that etcd's protocol has no message for. */
  private static final String NOT_EXECUTED_PREFIX = "trimaran: node unavailable: ";

  /**
   * The error of a learner, which another endpoint does not share. Its status code differs between
   * etcd's releases.
   */
  private static final String LEARNER_MESSAGE = "etcdserver: rpc not supported for learner";

  private static final String OLD_AUTH_REVISION = "etcdserver: revision of auth store is old";

  /** The errors that a new token resolves. The server returns them before it executes a request. */
  private static final Set<String> OUTDATED_TOKEN_MESSAGES =
      Set.of("etcdserver: invalid auth token", "etcdserver: user name is empty", OLD_AUTH_REVISION);

  private static final String WRONG_PASSWORD =
      "etcdserver: authentication failed, invalid user ID or password";
  private static final String PERMISSION_DENIED = "etcdserver: permission denied";

  /** The write that crosses the quota is applied, and gets the same error as those that are not. */
  private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";

  /** Unlike the other rejections for memory, this one has not waited in the server. */
  private static final String TOO_MANY_CALLS_PREFIX =
      "trimaran: the request was not executed: too many requests";

  private GrpcFailures() {}

  static boolean isOverload(KvException failure) {
    return failure.text().equals("etcdserver: too many requests")
        || failure.text().startsWith(TOO_MANY_CALLS_PREFIX);
  }

  /**
   * Converts the status of a failed attempt to an exception.
   *
   * @param idempotent whether the call is read-only or idempotent
   */
  static KvException of(Status status, boolean idempotent) {
    if (LEARNER_MESSAGE.equals(status.getDescription())) {
      return new KvException(KvException.Kind.UNAVAILABLE, status, true);
    }
    if (isOutdatedToken(status) || WRONG_PASSWORD.equals(status.getDescription())) {
      // etcd uses the code INVALID_ARGUMENT for most of these errors.
      return new KvException(KvException.Kind.DENIED, status, true);
    }
    if (isRejectedHandshake(status.getCause())) {
      return new KvException(KvException.Kind.UNREACHABLE, status, true);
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
          new KvException(
              KvException.Kind.REFUSED,
              status,
              idempotent || !NO_SPACE.equals(status.getDescription()));
      case UNAUTHENTICATED, PERMISSION_DENIED ->
          new KvException(KvException.Kind.DENIED, status, true);
      case UNAVAILABLE -> unavailable(status, idempotent);
      case OK, CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, ABORTED, INTERNAL ->
          new KvException(KvException.Kind.NO_ANSWER, status, idempotent);
    };
  }

  /** Returns whether the server rejected a request because its token is missing or outdated. */
  static boolean isOutdatedToken(Status status) {
    String text = status.getDescription();
    return text != null && OUTDATED_TOKEN_MESSAGES.contains(text);
  }

  /** Returns whether a change of users or roles overtook the request, which can be repeated. */
  static boolean isOldAuthRevision(Status status) {
    return OLD_AUTH_REVISION.equals(status.getDescription());
  }

  /** Returns the authentication or permission error that a watch's cancel reason quotes, if any. */
  static Optional<Status> denialIn(String cancelReason) {
    if (cancelReason.endsWith(PERMISSION_DENIED)) {
      return Optional.of(Status.PERMISSION_DENIED.withDescription(PERMISSION_DENIED));
    }
    return OUTDATED_TOKEN_MESSAGES.stream()
        .filter(cancelReason::endsWith)
        .findFirst()
        .map(Status.UNAUTHENTICATED::withDescription);
  }

  /**
   * Returns whether either side rejected the TLS handshake. In TLS 1.3, the rejection of a client
   * certificate can arrive after the request was written, but the server never reads that request.
   */
  static boolean isRejectedHandshake(@Nullable Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SSLHandshakeException || cause instanceof NotSslRecordException) {
        return !(cause instanceof SslHandshakeTimeoutException);
      }
    }
    return false;
  }

  private static KvException unavailable(Status status, boolean idempotent) {
    if (neverSent(status.getCause())) {
      return new KvException(KvException.Kind.UNREACHABLE, status, true);
    }
    String text = status.getDescription();
    if (text != null
        && (NOT_EXECUTED_MESSAGES.contains(text) || text.startsWith(NOT_EXECUTED_PREFIX))) {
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
