package dev.trimaran.client.kv;

import dev.trimaran.base.net.OutboundProxies;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.raft.client.KvException;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;

/** Converts failed key-value requests to errors with a cause and a suggested next step. */
public final class RequestErrors {

  private RequestErrors() {}

  /** Converts a failure for the Java API, whose users cannot pass flags or see the protocol. */
  static TrimaranException forApplication(KvException failure, ServiceConfig config) {
    if (EtcdError.NO_SPACE.matches(failure)) {
      TrimaranException full = storeIsFull();
      return failure.definite()
          ? full
          : TrimaranException.outcomeUnknown(
              full.code(),
              full.message() + ", and this write may be the one that has filled it",
              full.hint());
    }
    if (failure.definite() && EtcdError.TOO_LARGE.matches(failure)) {
      return TrimaranException.failed(
          failure.code().name(),
          "the entry is too large for the key-value store, whose limit is 1.5 MiB by default",
          "split the value, or keep it elsewhere and store a reference");
    }
    if (failure.definite() && EtcdError.TOO_MANY_REQUESTS.matches(failure)) {
      return unavailable(failure.text());
    }
    TrimaranException error = of(failure, config, config.addresses());
    if (failure.kind() == KvException.Kind.UNREACHABLE
        || failure.kind() == KvException.Kind.NO_ANSWER) {
      error = withProxyAdvice(error, config);
    }
    if (!failure.definite() || error.isDefinite()) {
      return error;
    }
    String message =
        failure.code() == Status.Code.DEADLINE_EXCEEDED
            ? "no response from %s within %s ms"
                .formatted(String.join(", ", config.addresses()), config.timeout().toMillis())
            : error.message();
    return new Rejected(Rejected.Reason.UNAVAILABLE, error.code(), message, error.hint());
  }

  static TrimaranException withProxyAdvice(TrimaranException error, ServiceConfig config) {
    return OutboundProxies.advice(config.addresses())
        .map(advice -> error.withHint(error.hint() + "; " + advice))
        .orElse(error);
  }

  /** Returns the failure of a call that a full store has left without an effect. */
  public static TrimaranException storeIsFull() {
    return TrimaranException.failed(
        "NO_SPACE",
        "the key-value store has reached its quota",
        "remove entries, or raise the quota (an embedded member's memoryBudget);"
            + " if automatic compaction is off, compact the store and disarm its alarm");
  }

  /** Converts the failure of a request to the given addresses. This can block. */
  public static TrimaranException of(
      KvException failure, ServiceConfig config, List<String> addresses) {
    boolean isConnectionFailure =
        failure.kind() == KvException.Kind.UNREACHABLE
            || failure.kind() == KvException.Kind.NO_ANSWER && failure.definite();
    return config.advise(
        (isConnectionFailure
                ? TransportErrors.of(addresses, config.credentials(), failure)
                : Optional.<TrimaranException>empty())
            .orElseGet(() -> of(failure, addresses)));
  }

  private static TrimaranException of(KvException failure, List<String> endpoints) {
    if (TransportErrors.isOtherProtocol(failure)) {
      return Service.KV.wrongProtocolError(String.join(", ", endpoints));
    }
    return switch (failure.kind()) {
      case UNREACHABLE ->
          TrimaranException.unreachable(
                  "cannot reach " + String.join(", ", endpoints) + ": " + reason(failure), "")
              .withHint(Phrase.CHECK_NODES);
      case UNAVAILABLE -> unavailable(failure.text());
      case REFUSED -> rejected(failure);
      case DENIED -> denied(failure);
      case NO_ANSWER -> unanswered(failure, endpoints);
    };
  }

  /** Returns the text of a failure, without the system call and address of a refused connection. */
  public static String reason(KvException failure) {
    return failure.text().replaceFirst(".*(Connection refused).*", "$1");
  }

  /** Returns the error for a failed login or a missing permission. */
  private static TrimaranException denied(KvException failure) {
    String message =
        EtcdError.NO_USER.matches(failure)
            ? "the key-value store requires authentication (" + failure.text() + ")"
            : failure.text();
    return TrimaranException.denied(
        "DENIED", message, "check the password and the permissions of the user");
  }

  private static TrimaranException unanswered(KvException failure, List<String> endpoints) {
    TrimaranException error =
        failure.definite()
            ? Failures.mentioning(
                TrimaranException.outcomeUnknown(
                    "TIMEOUT",
                    "no response from " + String.join(", ", endpoints) + ": " + failure.text(),
                    "check trimaran status, then try again, possibly with "
                        + Phrase.LONGER_TIMEOUT),
                Phrase.LONGER_TIMEOUT)
            : indefinite(failure.text());
    // A closed connection can mean that the node crashed. It can also mean that the user specified
    // a peer port instead of a client port, so add a hint about ports.
    boolean isHangUp =
        failure.text().contains("Network closed") || failure.text().contains("Connection reset");
    return isHangUp ? error.withHint(error.hint() + "; " + Service.KV.portHint()) : error;
  }

  /** Returns the error for a request that timed out because no node knows a leader. */
  public static TrimaranException leaderless(KvException failure, String reason) {
    return failure.definite() ? unavailable(reason) : indefinite(reason);
  }

  private static TrimaranException unavailable(String reason) {
    return TrimaranException.unavailable(
        "the cluster is currently unavailable: " + reason,
        "nothing was changed; check trimaran status, then try again");
  }

  private static TrimaranException indefinite(String reason) {
    return TrimaranException.outcomeUnknown(
        "INDEFINITE",
        "the outcome is unknown, so the write may or may not have happened: " + reason,
        "check whether the write was applied before you retry it");
  }

  private static TrimaranException rejected(KvException failure) {
    Rejected.Reason kind =
        switch (failure.code()) {
          case NOT_FOUND, FAILED_PRECONDITION, OUT_OF_RANGE -> Rejected.Reason.WRONG_STATE;
          default -> Rejected.Reason.FAILED;
        };
    return new Rejected(kind, failure.code().name(), failure.text(), "");
  }
}
