package dev.trimaran.server.events;

import static dev.trimaran.server.InProcessCluster.single;
import static dev.trimaran.server.InProcessCluster.startReady;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.RunningRoles;
import dev.trimaran.server.config.ServerConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which HTTP paths require a password when authentication is enabled. */
@Tag("slow")
class EventStatisticsTest {

  @TempDir private Path directory = Path.of("");

  private static int status(EventServer server, String path, String credentials) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://" + server.address() + path))
            .version(HttpClient.Version.HTTP_1_1);
    if (!credentials.isEmpty()) {
      byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
      request.header("authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
    }
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }

  @Test
  void metricsRequireAuthenticationButProbesDoNot() throws Exception {
    ServerConfig config = single(directory, "--roles=events", "--events-authentication=on");
    try (RunningRoles running = startReady(config)) {
      EventServer server = requireNonNull(running.events());
      for (String path : List.of("/stats", "/metrics")) {
        assertThat(status(server, path, "")).isEqualTo(401);
        assertThat(status(server, path, "admin:wrong")).isEqualTo(401);
        assertThat(status(server, path, "ops:changeit")).isEqualTo(200);
      }
      for (String path : List.of("/health/live", "/info", "/gossip")) {
        assertThat(status(server, path, "")).as(path).isBetween(200, 204);
      }
    }
  }
}
