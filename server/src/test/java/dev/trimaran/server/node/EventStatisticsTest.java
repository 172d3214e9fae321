package dev.trimaran.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who is told what over HTTP, where users have passwords. */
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
  void figuresAreForUsersAndProbesForEverybody() throws Exception {
    List<String> words =
        List.of(
            "--roles=events",
            "--name=n1",
            "--data-dir=" + directory.resolve("n1"),
            "--events-listen=127.0.0.1:0",
            "--events-authentication=on",
            "--listen-peer=127.0.0.1:0");
    ServerConfig config = ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
    try (RaftHost host = RaftHost.open(config);
        EventServer server = EventServer.start(host, config, List.of())) {
      server.ready().orTimeout(20, TimeUnit.SECONDS).join();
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
