package dev.trimaran.cli.connection;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.transport.Service;
import dev.trimaran.cli.transport.TransportErrors;
import dev.trimaran.raft.client.KvException;
import java.util.List;

/** Converts failed key-value requests to errors with a cause and a suggested next step. */
final class RequestErrors {

  private RequestErrors() {}

  static CliError of(KvException failure, List<String> endpoints) {
    if (TransportErrors.isOtherProtocol(failure)) {
      return Service.KV.wrongProtocolError(String.join(", ", endpoints));
    }
    return switch (failure.kind()) {
      case UNREACHABLE ->
          new CliError(
              ExitCode.UNREACHABLE,
              "UNREACHABLE",
              "cannot reach " + String.join(", ", endpoints) + ": " + failure.text(),
              "check the nodes with trimaran ps, start a cluster with trimaran up, or select"
                  + " another cluster with --endpoints");
      case UNAVAILABLE -> unavailable(failure.text());
      case REFUSED -> rejected(failure);
      case DENIED -> denied(failure, "check your credentials and permissions");
      case NO_ANSWER -> unanswered(failure, endpoints);
    };
  }

  /** Returns the error for a failed login or a missing permission. */
  static CliError denied(KvException failure, String hint) {
    String message =
        failure.text().endsWith("user name is empty")
            ? "the key-value store requires authentication (" + failure.text() + ")"
            : failure.text();
    return new CliError(ExitCode.DENIED, "DENIED", message, hint);
  }

  private static CliError unanswered(KvException failure, List<String> endpoints) {
    CliError error =
        failure.definite()
            ? new CliError(
                ExitCode.INDEFINITE,
                "TIMEOUT",
                "no response from " + String.join(", ", endpoints) + ": " + failure.text(),
                "check trimaran status, then try again, possibly with a longer --timeout")
            : indefinite(failure.text());
    // A closed connection can mean that the node crashed. It can also mean that the user specified
    // a peer port instead of a client port, so add a hint about ports.
    boolean isHangUp =
        failure.text().contains("Network closed") || failure.text().contains("Connection reset");
    return isHangUp
        ? new CliError(
            error.exit(),
            error.code(),
            error.message(),
            error.hint() + "; " + Service.KV.portHint())
        : error;
  }

  /** Returns the error for a request that timed out because no node knows a leader. */
  static CliError leaderless(KvException failure, String reason) {
    return failure.definite() ? unavailable(reason) : indefinite(reason);
  }

  private static CliError unavailable(String reason) {
    return new CliError(
        ExitCode.FAILED,
        "UNAVAILABLE",
        "the cluster is currently unavailable: " + reason,
        "nothing was changed; check trimaran status, then try again");
  }

  private static CliError indefinite(String reason) {
    return new CliError(
        ExitCode.INDEFINITE,
        "INDEFINITE",
        "the outcome is unknown, so the write may or may not have happened: " + reason,
        "check whether the write was applied before you retry it");
  }

  private static CliError rejected(KvException failure) {
    ExitCode exit =
        switch (failure.code()) {
          case NOT_FOUND, FAILED_PRECONDITION, OUT_OF_RANGE -> ExitCode.NOT_FOUND;
          default -> ExitCode.FAILED;
        };
    return new CliError(exit, failure.code().name(), failure.text(), "");
  }
}
