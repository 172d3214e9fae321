package dev.trimaran.server.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.process.cache.CacheWorkload;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Connector;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.chaos.process.events.EventWorkload;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.Nemesis;
import dev.trimaran.chaos.process.run.RunResult;
import dev.trimaran.chaos.process.run.RunSettings;
import dev.trimaran.chaos.process.run.Runner;
import dev.trimaran.chaos.process.scenario.KeyValueWorkload;
import dev.trimaran.io.net.Inquiry;
import dev.trimaran.server.chaos.RotatingCertificates.Authorities;
import dev.trimaran.server.cluster.TestProgram;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Under a recording load on all three systems, a clear-text cluster switches to TLS, rotates all
 * certificates and both CAs without a restart, and gains a member.
 */
@Tag("slow")
@Timeout(900)
class TlsRotationIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration PACE = Duration.ofMillis(300);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** Far above the expected pauses, so that only an outage fails the test on a busy machine. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

  private static final long SEED = Seeds.first();
  private static final Set<String> ALL_PORTS =
      Set.of("kv", "events", "cache", "cache cluster", "peer", "bus");

  /** Holds the nodes' logs and data, and is kept if the test fails. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path directory = Path.of("");

  @Test
  void nothingIsLostWhileTlsIsTurnedOnAndRotated() throws Exception {
    Program program = TestProgram.server().with("--events-authentication=off");
    var spec = new ClusterSpec(program, Set.of(Role.values()), 3, 1, false, TIMEOUT);
    var files = new RotatingCertificates(directory.resolve("tls"));
    ClusterUnderTest cluster = ClusterUnderTest.start(spec, directory);
    var keyValue = new KeyValueWorkload(cluster, PACE, PACE, SEED);
    var cache = new CacheWorkload(cluster, PACE, CacheWorkload.Losses.NEVER);
    var events = new EventWorkload(cluster, PACE, SEED);
    RunResult result =
        Runner.run(
            cluster,
            List.of(keyValue, cache, events),
            nemesis -> new Phases(cluster, nemesis, files).run(),
            new RunSettings(SEED, Duration.ofSeconds(2), RunSettings.Keep.TRACES, MAX_PAUSE));
    System.out.printf(
        "acknowledged: %s kv operations, %s cache writes, %s events%n",
        keyValue.history().count(Outcome.OK), cache.writes().acknowledged(), events.acknowledged());
    assertThat(result.findings()).as("the logs are in %s", directory).isEqualTo(Findings.NONE);
  }

  private interface Probe<T> {
    T of(Node node) throws IOException;
  }

  private record Phases(ClusterUnderTest cluster, Nemesis nemesis, RotatingCertificates files) {

    void run() throws IOException, InterruptedException {
      Authorities old = Authorities.create("old");
      Authorities next = Authorities.create("new");
      turnOn(old);
      List<Long> processes = processes();
      rotate(old, next);
      surviveDamagedFiles(next);
      assertThat(processes()).as("the nodes' processes").isEqualTo(processes);

      files.issue("n4", next);
      cluster.addMember(null);
      report("add a member");
      assertThat(cluster.members()).hasSize(4);
      awaitOpenPorts(next, List.of(next), ALL_PORTS);
      awaitOpenPorts(old, List.of(next), Set.of());
    }

    private void turnOn(Authorities first) throws IOException, InterruptedException {
      files.trust(List.of(first));
      issueAll(first);
      cluster.useFlags(node -> files.flags(node.name(), "optional"));
      print("rolling restart to optional", nemesis.restartInTurn());
      assertThat(metric(cluster.members().getFirst(), "clear_connections")).isPositive();

      nemesis.useConnector(files.client(first, List.of(first)));
      await("clear-text connections", node -> metric(node, "clear_connections"), 0.0);
      report("move the clients to TLS");

      cluster.useFlags(node -> files.flags(node.name(), "require"));
      print("rolling restart to require", nemesis.restartInTurn());
      awaitOpenPorts(first, List.of(first), ALL_PORTS);
      await(
          "ports open to clear text",
          node -> openPorts(node, Connector.CLEAR_TEXT, null),
          Set.of());
    }

    private void rotate(Authorities old, Authorities next)
        throws IOException, InterruptedException {
      List<Authorities> both = List.of(old, next);
      awaitOpenPorts(next, both, Set.of());
      files.trust(both);
      awaitOpenPorts(next, both, ALL_PORTS);
      nemesis.useConnector(files.client(next, both));
      report("add the new CAs, replace client certificates");

      issueAll(next);
      awaitOpenPorts(next, List.of(next), ALL_PORTS);
      report("replace the nodes' certificates");

      files.trust(List.of(next));
      awaitOpenPorts(old, both, Set.of());
      // The last node to reload may find that the others have closed all of its old connections.
      double closed = 0;
      for (Node node : cluster.members()) {
        closed += metric(node, "untrusted_connections_closed");
      }
      assertThat(closed).as("closed connections of the old CAs").isPositive();
      nemesis.useConnector(files.client(next, List.of(next)));
      report("drop the old CAs");
    }

    private void surviveDamagedFiles(Authorities issuer) throws IOException, InterruptedException {
      for (Node node : cluster.members()) {
        files.damage(node.name());
      }
      await("sets of files that fail to load", node -> metric(node, "reload_failing"), 2.0);
      awaitOpenPorts(issuer, List.of(issuer), ALL_PORTS);
      issueAll(issuer);
      await("sets of files that fail to load", node -> metric(node, "reload_failing"), 0.0);
      report("damage and repair the files");
    }

    private void issueAll(Authorities issuer) throws IOException {
      for (Node node : cluster.members()) {
        files.issue(node.name(), issuer);
      }
    }

    private List<Long> processes() {
      return cluster.members().stream().map(node -> node.process().pid()).toList();
    }

    private void report(String phase) throws IOException, InterruptedException {
      print(phase, nemesis.awaitRecovery());
    }

    /** Waits until exactly the expected ports of every node serve certificates of the issuer. */
    private void awaitOpenPorts(Authorities issuer, List<Authorities> trusted, Set<String> expected)
        throws IOException {
      Connector client = files.client(issuer, trusted);
      Tls peer = files.peer(issuer, trusted);
      await("open ports", node -> openPorts(node, client, peer), expected);
    }

    private <T> void await(String subject, Probe<T> probe, T expected) {
      for (Node node : cluster.members()) {
        try {
          Await.that(subject)
              .pollInterval(POLL_INTERVAL)
              .until(() -> {
                cluster.requireRunning();
                return attempt(probe, node).equals(expected);
              });
        } catch (ConditionTimeoutException e) {
          // A port that stays open is a wrong result, which CI must not retry.
          assertThat(attempt(probe, node)).as("%s of %s", subject, node).isEqualTo(expected);
          throw e;
        }
      }
    }
  }

  private static Object attempt(Probe<?> probe, Node node) {
    try {
      return probe.of(node);
    } catch (IOException e) {
      return e;
    }
  }

  private static void print(String phase, Map<String, Duration> pauses) {
    System.out.printf(
        "%-46s longest pause: %s%n",
        phase,
        pauses.entrySet().stream()
            .map(pause -> pause.getKey() + " " + pause.getValue().toMillis() + " ms")
            .collect(joining(", ")));
  }

  /** Returns the sum of a TLS metric over its labels. */
  private static double metric(Node node, String name) throws IOException {
    List<String> samples =
        get(node.connector(), node.member().endpoint(), "/metrics")
            .lines()
            .filter(line -> line.startsWith("trimaran_tls_" + name))
            .toList();
    assertThat(samples).as("samples of %s", name).isNotEmpty();
    return samples.stream()
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /**
   * Returns the ports that serve a request.
   *
   * @throws SocketTimeoutException if a port neither serves nor rejects the request
   */
  private static Set<String> openPorts(Node node, Connector client, @Nullable Tls peer)
      throws SocketTimeoutException {
    Map<String, Probe<?>> probes = new LinkedHashMap<>();
    probes.put("kv", _ -> get(client, node.member().endpoint(), "/version"));
    probes.put("events", _ -> get(client, node.member().events(), "/info"));
    probes.put("cache", _ -> ping(client, node.cacheAddress()));
    probes.put("cache cluster", _ -> ping(client, node.cacheClusterAddress()));
    probes.put("peer", _ -> Inquiry.ask(node.peerAddress(), "", TIMEOUT, peer));
    if (peer != null) { // Clear text always gets the first challenge; BusTlsTest covers the rest.
      probes.put("bus", _ -> readChallenge(node.busAddress(), peer));
    }
    Set<String> open = new TreeSet<>();
    for (Map.Entry<String, Probe<?>> port : probes.entrySet()) {
      switch (attempt(port.getValue(), node)) {
        case SocketTimeoutException timeout -> throw timeout;
        case IOException _ -> {}
        default -> open.add(port.getKey());
      }
    }
    return open;
  }

  private static String get(Connector client, String endpoint, String path) throws IOException {
    HttpURLConnection request = client.http(endpoint, path);
    request.setReadTimeout((int) TIMEOUT.toMillis());
    request.setRequestProperty("Connection", "close");
    try (InputStream body = request.getInputStream()) {
      return new String(body.readAllBytes(), UTF_8);
    } finally {
      request.disconnect();
    }
  }

  private static String ping(Connector client, InetSocketAddress address) throws IOException {
    try (var connection = client.redis(address)) {
      return connection.call("PING");
    }
  }

  /** Returns the length of the challenge that the bus sends after the TLS handshake. */
  private static int readChallenge(InetSocketAddress bus, Tls tls) throws IOException {
    try (var socket = new Socket(bus.getAddress(), bus.getPort())) {
      var clearText = new DataInputStream(socket.getInputStream());
      clearText.skipNBytes(clearText.readInt());
      Socket secure =
          tls.context()
              .getSocketFactory()
              .createSocket(socket, bus.getHostString(), bus.getPort(), true);
      return new DataInputStream(secure.getInputStream()).readInt();
    }
  }
}
