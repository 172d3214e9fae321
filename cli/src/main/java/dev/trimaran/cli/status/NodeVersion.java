package dev.trimaran.cli.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.admin.text.JsonReader;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.HttpConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Asks a node for its release, because etcd's API reports only the version of that API. */
final class NodeVersion {

  private NodeVersion() {}

  /** Returns empty for etcd, and for releases before 0.9.0. */
  static Optional<String> of(String endpoint, Credentials credentials, Duration timeout) {
    var http = new HttpConnection(endpoint, credentials.withoutLogin(), timeout);
    try {
      return JsonReader.read(http.get("/endpoints").body().getBytes(UTF_8))
              instanceof Map<?, ?> report
          ? Optional.ofNullable(report.get("version")).map(String::valueOf)
          : Optional.empty();
    } catch (IOException | TrimaranException ignored) {
      return Optional.empty(); // The caller shows the version of the API instead.
    }
  }
}
