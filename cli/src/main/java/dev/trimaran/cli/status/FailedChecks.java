package dev.trimaran.cli.status;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.raft.client.KvException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Asks {@code /readyz} why a node returns no status. A login needs a quorum, but the probe needs no
 * login.
 */
final class FailedChecks {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final String FAILED_MARK = "[-]";

  private FailedChecks() {}

  /** Returns the node's failed readiness checks on one line, if they can explain the failure. */
  static Optional<String> of(String endpoint, Credentials credentials, KvException failure) {
    if (failure.kind() != KvException.Kind.NO_ANSWER
        && failure.kind() != KvException.Kind.UNAVAILABLE) {
      return Optional.empty();
    }
    var http = new HttpConnection(endpoint, credentials.withoutLogin(), TIMEOUT);
    try {
      return http.get("/readyz")
          .body()
          .lines()
          .filter(line -> line.startsWith(FAILED_MARK))
          .map(line -> line.substring(FAILED_MARK.length()))
          .reduce((first, second) -> first + "; " + second);
    } catch (IOException | TrimaranException _) {
      return Optional.empty(); // The caller reports the original failure.
    }
  }
}
