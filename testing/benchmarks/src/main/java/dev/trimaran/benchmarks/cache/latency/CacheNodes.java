package dev.trimaran.benchmarks.cache.latency;

import dev.trimaran.benchmarks.latency.LatencyRun;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Starts and observes the snapshots of the running nodes. A rewrite of the log counts as one. */
final class CacheNodes {

  /**
   * Under load, the default save points start a snapshot 60 s after the last one. A phase starts
   * only if the last snapshot is at most this old.
   */
  private static final long MAX_SNAPSHOT_AGE_SECONDS = 25;

  private static final List<String> BUSY_FIELDS =
      List.of("rdb_bgsave_in_progress", "aof_rewrite_in_progress", "aof_rewrite_scheduled");
  private static final List<String> STATUS_FIELDS =
      List.of("rdb_last_bgsave_status", "aof_last_bgrewrite_status");

  private final ServerGroup group;
  private final boolean isRedis;
  private List<InetSocketAddress> addresses = List.of();

  CacheNodes(ServerGroup group, boolean isRedis) {
    this.group = group;
    this.isRedis = isRedis;
  }

  void use(List<InetSocketAddress> running) {
    addresses = running;
  }

  /** Sends a command to every node. */
  void call(String... words) throws IOException {
    for (InetSocketAddress address : addresses) {
      try (var client = new RespClient(address)) {
        client.call(words);
      }
    }
  }

  /** Returns the sum of a field of {@code INFO} over all nodes. */
  long sum(String section, String field) throws IOException {
    long sum = 0;
    for (InetSocketAddress address : addresses) {
      try (var client = new RespClient(address)) {
        sum += number(client.fields("INFO", section), field);
      }
    }
    return sum;
  }

  private static long number(Map<String, String> info, String field) throws IOException {
    String value = info.get(field);
    if (value == null) {
      throw new IOException("the cache's INFO has no field " + field);
    }
    return Long.parseLong(value);
  }

  /** Takes a snapshot on all nodes at the same time, as the save points do. */
  void snapshot() throws IOException, InterruptedException {
    save("BGSAVE", "SCHEDULE");
  }

  /** Sends a command that starts a snapshot to every node, and waits for the snapshots. */
  void save(String... command) throws IOException, InterruptedException {
    long before = awaitIdle();
    call(command);
    group.await(
        String.join(" ", command) + " has written a snapshot on every node",
        LatencyRun.TIMEOUT,
        () -> awaitIdle() >= before + addresses.size());
  }

  /** Takes snapshots if automatic ones would soon be due. Returns what {@link #awaitIdle} does. */
  long postponeAutomaticSnapshots() throws IOException, InterruptedException {
    awaitIdle();
    long oldest = Long.MAX_VALUE;
    for (InetSocketAddress address : addresses) {
      try (var client = new RespClient(address)) {
        oldest = Math.min(oldest, Long.parseLong(client.call("LASTSAVE")));
      }
    }
    if (Instant.now().getEpochSecond() - oldest > MAX_SNAPSHOT_AGE_SECONDS) {
      snapshot();
    }
    return awaitIdle();
  }

  /** Waits until no node writes a snapshot, and returns how many the nodes have written. */
  long awaitIdle() throws IOException, InterruptedException {
    long snapshots = 0;
    for (InetSocketAddress address : addresses) {
      try (var client = new RespClient(address)) {
        group.await("the snapshot has ended", LatencyRun.TIMEOUT, () -> isIdle(client));
        Map<String, String> info = client.fields("INFO", "persistence");
        // Trimaran rewrites its log by taking a snapshot, and has one counter for both.
        snapshots += number(info, "rdb_saves") + (isRedis ? number(info, "aof_rewrites") : 0);
      }
    }
    return snapshots;
  }

  private static boolean isIdle(RespClient client) throws IOException {
    Map<String, String> info = client.fields("INFO", "persistence");
    if (!STATUS_FIELDS.stream().allMatch(field -> "ok".equals(info.get(field)))) {
      throw new IOException("the cache could not write a snapshot");
    }
    return BUSY_FIELDS.stream().allMatch(field -> "0".equals(info.get(field)));
  }
}
