package dev.trimaran.server.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.cluster.NumberedServers;
import dev.trimaran.server.cluster.TestProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;

/** Up to four cache server processes. The first three are the voters. */
final class CacheProcesses extends NumberedServers {

  static final List<Integer> VOTERS = List.of(1, 2, 3);

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String HEAP = "1g";

  /** The nodes run no key-value store, so its port is free for the metrics and health checks. */
  private static final Port METRICS = Port.CLIENT;

  private final int vnodes;
  private Program program = TestProgram.server(HEAP);

  CacheProcesses(Path directory, int vnodes) throws IOException {
    super(directory, Set.of(Role.CACHE), TIMEOUT, Duration.ofMillis(50));
    this.vnodes = vnodes;
  }

  /** Starts the voters with an earlier release. Later starts use this build. */
  void startRelease(String release) throws Exception {
    program = TestProgram.release(release, HEAP);
    startVoters();
    program = TestProgram.server(HEAP);
  }

  void startVoters(String... flags) throws Exception {
    for (int node : VOTERS) {
      start(node, flags);
    }
    awaitSettled();
  }

  /** Starts a member of the cluster. */
  void start(int node, String... flags) {
    // The failure timeout is long, because a busy machine must not cause failovers.
    Program member =
        program.with(flags).with("--cache-vnodes=" + vnodes, "--cache-failure-timeout=2s");
    launch(
        node,
        VOTERS.contains(node)
            ? layout.founder(node, member)
            : layout.cacheNode(node, member, List.of(1)));
  }

  void startStandalone(int node) {
    launch(node, layout.standaloneCache(node, program));
  }

  private void launch(int node, Program command) {
    layout.server(node).start(command.with("--listen-metrics=" + address(node, METRICS)));
  }

  /** Restarts a node as the manual says: it waits only until that node is ready. */
  void restart(int node, String... flags) throws Exception {
    stop(node);
    start(node, flags);
    awaitReady(node);
  }

  List<Integer> running() {
    return layout.running();
  }

  Jedis connect(int node) {
    var config =
        DefaultJedisClientConfig.builder()
            .serverDefaultProtocol()
            .timeoutMillis((int) TIMEOUT.toMillis());
    return new Jedis("127.0.0.1", port(node, Port.CACHE), config.build());
  }

  /** Returns a numeric field of a node's {@code INFO}. */
  long info(int node, String section, String field) {
    try (Jedis client = connect(node)) {
      return client
          .info(section)
          .lines()
          .filter(line -> line.startsWith(field + ":"))
          .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
          .findFirst()
          .orElseThrow();
    }
  }

  void ring(String... arguments) {
    try (Jedis client = connect(3)) {
      client.sendCommand(() -> "RING".getBytes(UTF_8), arguments);
    }
  }

  void awaitReady(int node) throws Exception {
    awaitReadyOn(node, METRICS);
  }

  /**
   * Waits until all nodes are ready, and every virtual node is fully replicated where it belongs.
   */
  void awaitSettled() throws Exception {
    for (int node : running()) {
      awaitReady(node);
    }
    await("the ring has settled", () -> running().stream().allMatch(this::seesSettledRing));
  }

  private boolean seesSettledRing(int node) {
    return List.of("unavailable", "degraded", "moving").stream()
        .allMatch(state -> info(node, "ring", "ring_vnodes_" + state) == 0);
  }
}
