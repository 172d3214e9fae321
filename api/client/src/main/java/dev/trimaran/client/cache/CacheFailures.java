package dev.trimaran.client.cache;

import dev.trimaran.base.resp.RespParser;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.client.transport.TransportErrors;
import java.io.StreamCorruptedException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;

/** The failures of long-lived connections to the cache. */
public final class CacheFailures {
  /** No server limits a client to less memory than this. */
  private static final int MIN_CLIENT_LIMIT_BYTES = 128 * 1024;

  /** The cause of a failure that the size of a request explains. */
  private static final class TooLarge extends Exception {
    private static final long serialVersionUID = 1;

    TooLarge(String message) {
      super(message, null, false, false);
    }
  }

  private CacheFailures() {}

  /** Returns whether the server rejected a write for its size, or may have disconnected for it. */
  public static boolean isTooLarge(TrimaranException failure) {
    return failure.getCause() instanceof TooLarge;
  }

  static TrimaranException ofReply(String address, String text) {
    return switch (RedisError.of(text)) {
      case TEMPORARY ->
          TrimaranException.unavailable(text, "check the cluster with trimaran status");
      case READ_ONLY ->
          TrimaranException.unavailable(text, "connect to the primary instead of a replica");
      case OUT_OF_MEMORY ->
          TrimaranException.failed(
              "CACHE_FULL", text, "raise the cache's memory limit, or enable eviction");
      case TOO_LARGE ->
          TrimaranException.failed(
                  "REFUSED",
                  "the value is too large for the cache",
                  "split the value, or raise the server's proto-max-bulk-len")
              .causedBy(new TooLarge(text));
      default -> errorReply(address, text);
    };
  }

  /** Checks one reply to {@link Lane#greeting}. */
  static void checkGreeting(String address, Object reply, boolean requestsQuorum) {
    if (reply instanceof RespParser.Failure(String text)) {
      RedisError kind = RedisError.of(text);
      if (kind
          == RedisError
              .UNKNOWN_COMMAND) { // This reply repeats the arguments, including the password.
        throw unsupported(
            address + " does not support HELLO or CLIENT",
            "use Trimaran, Valkey, or Redis 6 or later");
      }
      throw requestsQuorum && kind == RedisError.GENERAL
          ? unsupported(
              address + " does not support quorum reads", "use Reads.ONE with Redis and Valkey")
          : ofReply(address, text);
    }
    if (RingReply.of(Resp.toText(reply)).text("mode").equals("cluster")) {
      throw unsupported(
          address + " uses the Redis Cluster protocol",
          "connect to Trimaran's plain port, or to a server without cluster mode");
    }
  }

  static TrimaranException ofConnect(String address, ServiceConfig config, Throwable cause) {
    if (cause instanceof TrimaranException known) {
      return known;
    }
    return TransportErrors.of(List.of(address), config.credentials(), cause)
        .map(diagnosed -> diagnosed.causedBy(cause))
        .orElseGet(() ->
            cause instanceof StreamCorruptedException
                ? Service.CACHE.wrongProtocolError(address)
                : unreachable(address, cause));
  }

  /** Returns whether a failure may pass by itself, unlike a wrong setting. */
  static boolean mayPass(TrimaranException failure) {
    if (failure instanceof Unreachable e) {
      // A node that stops during the handshake resets the connection, as a rejection of the
      // certificate can.
      return e.reason() == Unreachable.Reason.UNREACHABLE
          || e.getCause() instanceof SocketException
              && e.reason() == Unreachable.Reason.CLIENT_CERTIFICATE;
    }
    return failure.isTransient();
  }

  static TrimaranException unreachable(String address, Throwable cause) {
    return TrimaranException.unreachable(
            "cannot reach the cache at " + address + ": " + Failures.reason(cause), "")
        .withHint(Phrase.CHECK_CACHE)
        .causedBy(cause);
  }

  static TrimaranException timedOut(String address, Duration timeout) {
    return TrimaranException.unreachable(
            "no reply from the cache at " + address + " within " + timeout.toMillis() + " ms", "")
        .withHint(Phrase.CHECK_CACHE);
  }

  static TrimaranException outcomeUnknown(TrimaranException cause) {
    return new TrimaranException.OutcomeUnknown(
        "INDEFINITE",
        cause.message() + "; the write may or may not take effect",
        cause.message(),
        "check whether the write was applied before you retry it");
  }

  /**
   * Returns the failure of a write whose connection was lost. A server enforces its limits on
   * requests by disconnecting, and its error reply, if any, can be lost with the connection.
   */
  static TrimaranException disconnected(TrimaranException cause, long requestBytes) {
    TrimaranException unknown = outcomeUnknown(cause);
    if (requestBytes < MIN_CLIENT_LIMIT_BYTES) {
      return unknown;
    }
    String reason = "the request of " + requestBytes + " bytes may be too large for the cache";
    return unknown.withHint(reason + "; " + unknown.hint()).causedBy(new TooLarge(reason));
  }

  /** Returns the failure of a call that is not sent, because an earlier call has waited in vain. */
  static TrimaranException stillOut(TrimaranException earlier) {
    String message = "the cache is still unavailable (" + earlier.detail() + ")";
    String hint = "the request was not sent; calls resume when a probe in the background succeeds";
    return earlier instanceof Unreachable
        ? TrimaranException.unreachable(message, hint)
        : TrimaranException.unavailable(message, hint);
  }

  /** Returns the failure of a call that has already changed some of its keys. */
  static TrimaranException partlyApplied(TrimaranException cause) {
    return cause.isDefinite()
        ? TrimaranException.outcomeUnknown(
                cause.code(),
                cause.message() + "; some of the keys have been changed",
                cause.hint())
            .causedBy(cause)
        : cause;
  }

  static TrimaranException unsupported(String message, String hint) {
    return new Rejected(Rejected.Reason.UNSUPPORTED, "UNSUPPORTED", message, hint);
  }

  static TrimaranException interrupted() {
    return TrimaranException.interrupted("interrupted while waiting for the cache", "");
  }

  static TrimaranException closed() {
    return TrimaranException.wrongState("CLOSED", "the client is closed", "create a new client");
  }

  /** Converts an error reply for a caller that does not retry. */
  public static TrimaranException errorReply(String address, String text) {
    return switch (RedisError.of(text)) {
      case TLS_REQUIRED -> TransportErrors.tlsRequired(address);
      case DENIED ->
          TrimaranException.denied(
              "DENIED", text, "check the password and the permissions of the user");
      case OUTCOME_UNKNOWN ->
          TrimaranException.outcomeUnknown(
              "INDEFINITE", text, "check whether the write was applied before you retry it");
      case UNKNOWN_COMMAND ->
          new TrimaranException.Rejected(
              TrimaranException.Rejected.Reason.UNSUPPORTED, "REFUSED", text, "");
      default -> TrimaranException.failed("REFUSED", text, "");
    };
  }
}
