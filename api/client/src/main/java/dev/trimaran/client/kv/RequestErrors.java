package dev.trimaran.client.kv;

import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.transport.TransportErrors;
import dev.trimaran.raft.client.KvException;
import java.util.List;
import java.util.Optional;

/** Converts failed key-value requests to errors with a cause and a suggested next step. */
public final class RequestErrors {

  private RequestErrors() {}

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
                  "cannot reach " + String.join(", ", endpoints) + ": " + failure.text(), "")
              .withHint(Phrase.CHECK_NODES);
      case UNAVAILABLE -> unavailable(failure.text());
      case REFUSED -> rejected(failure);
      case DENIED -> denied(failure);
      case NO_ANSWER -> unanswered(failure, endpoints);
    };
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
            ? TrimaranException.outcomeUnknown(
                    "TIMEOUT",
                    "no response from " + String.join(", ", endpoints) + ": " + failure.text(),
                    "check trimaran status, then try again, possibly with " + Phrase.LONGER_TIMEOUT)
                .mentioning(Phrase.LONGER_TIMEOUT)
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
