package dev.trimaran.cli.status;

import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.transport.HttpConnection;
import dev.trimaran.client.transport.JsonTrees;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Asks a node for its release, because etcd's API reports only the version of that API. */
final class NodeVersion {

  private NodeVersion() {}

  /** Returns empty for etcd, and for a node of release 0.8.0. */
  static Optional<String> of(String endpoint, Credentials credentials, Duration timeout) {
    var http = new HttpConnection(endpoint, credentials.withoutLogin(), timeout);
    try {
      Object version = JsonTrees.object(http.get("/endpoints").body()).get("version");
      return Optional.ofNullable(version).map(String::valueOf);
    } catch (IOException | TrimaranException _) {
      return Optional.empty(); // The caller shows the version of the API instead.
    }
  }
}
