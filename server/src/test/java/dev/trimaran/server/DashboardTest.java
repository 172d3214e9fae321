package dev.trimaran.server;

import static dev.trimaran.server.InProcessCluster.single;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.testsupport.Await;
import io.kurrent.dbclient.CreatePersistentSubscriptionToStreamOptions;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.KurrentDBPersistentSubscriptionsClient;
import io.kurrent.dbclient.NackAction;
import io.kurrent.dbclient.PersistentSubscription;
import io.kurrent.dbclient.PersistentSubscriptionListener;
import io.kurrent.dbclient.ResolvedEvent;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which requests the dashboard's port accepts. Separate browser tests cover the page. */
class DashboardTest {

  @TempDir private Path directory = Path.of("");
  private final int port = FreePorts.pick();

  private ServerConfig config(Map<String, String> environment, String... more) {
    List<String> words = new ArrayList<>(List.of("--dashboard-listen=127.0.0.1:" + port));
    words.addAll(List.of(more));
    return single(directory, environment, words);
  }

  /** Returns the complete response, including its status line and headers. */
  private String ask(String request, String body, String... headers) throws IOException {
    List<String> lines = new ArrayList<>(List.of(request + " HTTP/1.0"));
    lines.addAll(List.of(headers));
    if (lines.stream().noneMatch(line -> line.startsWith("Host"))) {
      lines.add("Host: localhost:" + port);
    }
    lines.addAll(List.of("Content-Length: " + body.getBytes(UTF_8).length, "", body));
    try (var socket = new Socket("127.0.0.1", port)) {
      socket.setSoTimeout(60_000);
      socket.getOutputStream().write(String.join("\r\n", lines).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void servesPagesAndTheApiButRejectsCrossSiteRequests() throws IOException {
    Path file = directory.resolve("trace.ndjson");
    try (var node = InProcessCluster.launch(config(Map.of(), "--trace-file=" + file))) {
      node.ready().join();
      String put = "{\"key\":\"grün\",\"value\":\"v\"}";
      assertThat(ask("POST /api/data/key", put, "Origin: http://example.org")).contains(" 403 ");
      assertThat(ask("POST /api/data/key", put, "Host: example.org")).contains(" 403 ");
      assertThat(ask("GET /api/data/keys", "")).contains("\"total\":0");
      assertThat(ask("POST /api/data/key", put, "Origin: http://localhost:" + port))
          .contains(" 200 ");
      assertThat(ask("GET /api/data/keys?prefix=gr%C3%BC", "")).contains("\"key\":\"grün\"");

      assertThat(ask("GET /", "")).contains("<title>Trimaran", "default-src 'none'");
      assertThat(ask("GET /../Page.class", "")).contains(" 404 ");
      for (String address : List.of("/manual/missing.md", "/raft")) {
        assertThat(ask("GET " + address, "")).contains(" 404 ", "text/html", "href=\"/manual/\"");
      }
      assertThat(ask("POST /api/data/key", "{")).contains(" 400 ");
      assertThat(ask("POST /api/data/key", "x".repeat((1 << 20) + 1))).contains(" 413 ");
      assertThat(ask("POST /api/links", "{}")).as("no faults without --chaos").contains(" 404 ");
      assertThat(ask("GET /api/node", "")).contains("\"role\":\"leader\"", "\"kind\":\"figures\"");
    }
    assertThat(file).content(UTF_8).contains("\"role\":\"leader\"");
  }

  @Test
  void theDashboardDoesNotBypassCacheAuthentication() throws IOException {
    Map<String, String> secrets = new HashMap<>(Map.of("TRIMARAN_CACHE_PASSWORD", "of the cache"));
    String set = "{\"key\":\"k\",\"type\":\"string\",\"create\":\"1\",\"value\":\"v\"}";
    try (var _ = InProcessCluster.launch(config(secrets, "--roles=cache"))) {
      assertThat(ask("POST /api/data/entry", set)).contains(" 403 ", "--dashboard-password-file");
    }
    secrets.put("TRIMARAN_DASHBOARD_PASSWORD", "sesame");
    try (var _ = InProcessCluster.launch(config(secrets, "--roles=cache"))) {
      assertThat(ask("POST /api/data/entry", set)).contains(" 401 ");
      for (String wrong : List.of("Ondyb25n", "c2VzYW1l", "c2VzYW1lOg==", "?")) {
        assertThat(ask("GET /api/feed", "", "Authorization: Basic " + wrong)).contains(" 401 ");
      }
      assertThat(ask("POST /api/data/entry", set, "Authorization: Basic YWRtaW46c2VzYW1l"))
          .as("admin:sesame")
          .contains("Written");
      assertThat(
              ask(
                  "POST /api/data/entry",
                  set.replace("\"k\"", "\"other\""),
                  "Authorization: Basic OnNlc2FtZQ=="))
          .contains("Written");
    }
  }

  @Test
  @Tag("slow")
  void parkedMessagesAreCountedAndReplayed() throws Exception {
    try (var node =
        InProcessCluster.launch(
            config(Map.of(), "--roles=events", "--events-listen=127.0.0.1:0"))) {
      node.ready().join();
      String url = "kurrentdb://" + requireNonNull(node.events()).address() + "?tls=false";
      var client =
          KurrentDBPersistentSubscriptionsClient.create(
              KurrentDBConnectionString.parseOrThrow(url));
      client
          .createToStream(
              "order", "mail", CreatePersistentSubscriptionToStreamOptions.get().fromStart())
          .join();
      var delivered = new Semaphore(0);
      var parking =
          new PersistentSubscriptionListener() {
            @Override
            public void onEvent(PersistentSubscription group, int retries, ResolvedEvent event) {
              group.nack(NackAction.Park, "no address", event);
              delivered.release();
            }
          };
      client.subscribeToStream("order", "mail", parking).join();
      assertThat(
              ask("POST /api/events", "{\"stream\":\"order\",\"type\":\"Placed\",\"data\":\"{}\"}"))
          .contains(" 200 ");
      assertThat(delivered.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
      Await.asserted(() -> assertThat(ask("GET /api/node", "")).contains("\"parked\":1"));
      assertThat(delivered.availablePermits()).as("it stays parked").isZero();

      assertThat(ask("POST /api/replay", "{\"stream\":\"order\",\"group\":\"post\"}"))
          .contains(" 409 ");
      assertThat(ask("POST /api/replay", "{\"stream\":\"order\",\"group\":\"mail\"}"))
          .contains(" 200 ");
      assertThat(delivered.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
      client.shutdown().join();
    }
  }

  @Test
  void idleConnectionsCannotExhaustFileDescriptors() throws IOException {
    List<Socket> idle = new ArrayList<>();
    try (var _ = InProcessCluster.launch(config(Map.of(), "--roles=cache"))) {
      for (int i = 0; i < 256; i++) {
        idle.add(new Socket("127.0.0.1", port));
      }
      try (var refused = new Socket("127.0.0.1", port)) {
        refused.setSoTimeout(20_000);
        assertThat(refused.getInputStream().read()).isEqualTo(-1);
      }
      idle.getLast()
          .getOutputStream()
          .write("GET / HTTP/1.0\r\nHost: localhost\r\n\r\n".getBytes(UTF_8));
      assertThat(idle.getLast().getInputStream()).asString(UTF_8).contains(" 200 ");
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void rejectsInsecureOrInvalidSettingsAtStartup() {
    assertThatThrownBy(() -> config(Map.of(), "--dashboard-listen=0.0.0.0:7070"))
        .hasMessageContaining("other machines can reach");
    assertThatThrownBy(() -> config(Map.of(), "--trace-bytes=5")).hasMessageContaining("128kb");
    assertThatThrownBy(
            () -> InProcessCluster.launch(config(Map.of(), "--consensus=java.lang.String")))
        .hasMessageContaining("specify a public ConsensusFactory");
  }
}
