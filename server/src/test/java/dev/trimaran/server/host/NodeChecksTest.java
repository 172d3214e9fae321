package dev.trimaran.server.host;

import static dev.trimaran.server.InProcessCluster.kv;
import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.server.cluster.HttpExchange;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class NodeChecksTest {

  private static final String EXPIRED = "the cache certificate expired at";

  /**
   * The first role serves the probe port. A node starts even if a role's certificate is expired.
   */
  @ParameterizedTest
  @ValueSource(strings = {"kv,cache", "events,cache", "cache"})
  void everyRoleReportsAnExpiredCertificate(String roles, @TempDir Path directory)
      throws Exception {
    CertificateAuthority.create("CA")
        .issue(CertificateRequest.node("n1", "127.0.0.1").expired())
        .write(directory, "own");
    String probes = "http://127.0.0.1:" + FreePorts.pick();
    var config =
        single(
            directory.resolve("data"),
            "--roles=" + roles,
            "--listen-metrics=" + probes,
            "--cache-tls-cert=" + directory.resolve("own.crt"),
            "--cache-tls-key=" + directory.resolve("own.key"));
    try (var node = startReady(config);
        var http = HttpClient.newHttpClient()) {
      var ready =
          http.send(
              HttpRequest.newBuilder(URI.create(probes + "/readyz")).build(),
              HttpResponse.BodyHandlers.ofString());
      assertThat(ready.statusCode()).isEqualTo(503);
      assertThat(ready.body()).contains(EXPIRED);
      if (roles.startsWith("kv")) {
        String endpoint = "127.0.0.1:" + kv(node).clientPorts().getFirst();
        try (var status = HttpExchange.post(endpoint, "maintenance/status", "{}")) {
          assertThat(status.body()).contains(EXPIRED);
        }
      }
    }
  }
}
