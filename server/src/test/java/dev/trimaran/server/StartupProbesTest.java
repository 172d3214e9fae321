package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.PutRequest;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.probe.StartupProbes;
import dev.trimaran.server.tls.ServerTls;
import dev.trimaran.testsupport.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks how a node responds to probes and clients while it loads its data. */
class StartupProbesTest {

  @TempDir private Path directory = Path.of("");
  private final List<Integer> ports = FreePorts.pick(3);
  private final int client = ports.get(0);
  private final int events = ports.get(1);
  private final int metrics = ports.get(2);

  private ServerConfig config(String... more) {
    List<String> words =
        new ArrayList<>(List.of("--data-dir=" + directory, "--listen-peer=127.0.0.1:0"));
    words.addAll(
        List.of("--listen-client=127.0.0.1:" + client, "--events-listen=127.0.0.1:" + events));
    words.addAll(List.of("--listen-metrics=127.0.0.1:" + metrics, "--cache-listen=127.0.0.1:0"));
    words.addAll(List.of("--heartbeat-interval-ms=20", "--election-timeout-ms=100"));
    words.addAll(List.of(more));
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
  }

  private static StartupProbes openProbes(ServerConfig config) throws IOException {
    return StartupProbes.open(config, ServerTls.load(config));
  }

  private static String ask(int port, String request) throws IOException {
    try (var socket = new Socket("127.0.0.1", port)) {
      socket.getOutputStream().write((request + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** The exit code and the output of {@code --health-check}. */
  private static String healthCheck(int port, String path) {
    var printed = new ByteArrayOutputStream();
    var out = new PrintStream(printed, true, UTF_8);
    int code = HealthCheck.run(List.of("http://127.0.0.1:" + port + path), out, out);
    return code + " " + printed.toString(UTF_8).strip();
  }

  @Test
  void aLoadingNodeIsAliveAndNotReadyOnEveryPortThatHasProbes() throws Exception {
    ServerConfig config = config("--roles=kv,events");
    try (var _ = openProbes(config)) {
      for (int port : ports) {
        assertThat(healthCheck(port, "/livez")).isEqualTo("0 healthy");
        assertThat(healthCheck(port, "/readyz")).startsWith("1 ").contains("503", "is starting");
      }
      assertThat(ask(client, "GET /health")).contains(" 503 ", "\"health\":\"false\"");
      assertThat(ask(client, "POST /v3/kv/put")).contains(" 503 ", "etcdserver: no leader");
      assertThat(ask(events, "GET /livez?liveCode=200")).contains(" 200 ");
      assertThat(ask(events, "GET /health/live")).contains(" 503 ");

      try (RunningRoles node = InProcessCluster.launch(config)) {
        node.ready().join();
        for (int port : ports) {
          assertThat(healthCheck(port, "/readyz")).isEqualTo("0 healthy");
        }
      }
    }
  }

  @Test
  void connectionsBeyondTheLimitAreClosed() throws IOException {
    List<Socket> idle = new ArrayList<>();
    try (var _ = openProbes(config())) {
      while (idle.size() <= StartupProbes.MAX_CONNECTIONS) {
        idle.add(new Socket("127.0.0.1", client));
      }
      assertThat(idle.getLast().getInputStream().read()).isEqualTo(-1);
      idle.getFirst().getOutputStream().write("GET /livez HTTP/1.1\r\n\r\n".getBytes(UTF_8));
      assertThat(idle.getFirst().getInputStream()).asString(UTF_8).contains(" 200 ");
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void aWriteFailsOverFromALoadingNodeToAReadyNode() throws IOException {
    try (var _ = openProbes(config());
        var node =
            InProcessCluster.launch(config("--listen-client=127.0.0.1:0", "--listen-metrics="))) {
      node.ready().join();
      int serving = requireNonNull(node.store()).clientPorts().getFirst();
      List<String> endpoints = List.of("127.0.0.1:" + client, "127.0.0.1:" + serving);
      try (KvClient both = KvClient.connect(KvClientConfig.of(endpoints))) {
        var put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k")).build();
        assertThat(both.put(put).join().getHeader().getRevision()).isEqualTo(2);
      }
    }
  }

  @Test
  void closesAnHttp2ConnectionWithoutAReply() throws IOException {
    try (var _ = openProbes(config());
        var socket = new Socket("127.0.0.1", client)) {
      socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
      assertThat(socket.getInputStream()).isEmpty();
    }
  }

  @Test
  void portsThatNoRoleTookOverAreFreed() throws IOException {
    openProbes(config("--roles=kv,events")).close();
    for (int port : ports) {
      assertThatThrownBy(() -> ask(port, "GET /livez")).isInstanceOf(ConnectException.class);
    }
    assertThat(healthCheck(client, "/livez")).startsWith("1 unhealthy: no response");
  }

  @Test
  void aTakenMetricsPortIsReportedUnderItsOwnFlag() throws IOException {
    try (var _ = new ServerSocket(metrics, 1, InetAddress.getLoopbackAddress())) {
      for (String role : List.of("kv", "cache")) {
        assertThatThrownBy(() -> InProcessCluster.launch(config("--roles=" + role)))
            .hasMessageContainingAll("metrics on 127.0.0.1:" + metrics, "--listen-metrics");
      }
    }
  }

  /** Waits for the first sample of the statistics. */
  private long limitOf(RunningRoles node) throws IOException {
    Await.until(
        "the statistics are sampled",
        () -> ask(metrics, "GET /metrics").contains("redis_config_maxmemory"));
    return requireNonNull(node.cache()).stats().maxBytes();
  }

  @Test
  void aCacheExportsItsEffectiveMemoryLimit() throws IOException {
    try (var node = InProcessCluster.launch(config("--roles=cache", "--cache-max-memory=1000gb"))) {
      long limit = limitOf(node);
      assertThat(limit).isBetween(1L, Runtime.getRuntime().maxMemory());
      assertThat(ask(metrics, "GET /metrics").lines())
          .contains(
              "redis_memory_max_bytes " + (double) limit,
              "trimaran_cache_max_bytes " + (double) limit,
              "redis_config_maxmemory " + (double) (1000L << 30));
    }
    try (var node = InProcessCluster.launch(config("--roles=cache"))) {
      assertThat(limitOf(node)).isPositive();
    }
  }
}
