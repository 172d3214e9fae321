package dev.trimaran.cli.demo;

import dev.trimaran.cli.cluster.LocalCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Detects that a node has exited, for any reason, and reports the new leader and the number of lost
 * writes.
 */
final class CrashMonitor {

  private static final long POLL_MILLIS = 15;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final Path cluster;
  private final List<RecordedLoad> loads;
  private final Consumer<String> out;

  CrashMonitor(Path cluster, List<RecordedLoad> loads, Consumer<String> out) {
    this.cluster = cluster;
    this.loads = loads;
    this.out = out;
  }

  /** Monitors the nodes until the thread is interrupted. */
  void run() {
    Supplier<Set<String>> running = LocalCluster.running(cluster);
    Set<String> before = running.get();
    String leader = "";
    long lastSeenAliveNanos = System.nanoTime();
    try {
      for (int turn = 0; ; turn++) {
        long nanos = System.nanoTime();
        Set<String> now = running.get();
        for (String node : before) {
          if (!now.contains(node)) {
            out.accept(describeCrash(node, leader, lastSeenAliveNanos));
          }
        }
        before = now;
        lastSeenAliveNanos = nanos;
        if (turn % 20 == 0) {
          leader = LocalCluster.leader(cluster).orElse(leader);
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Describes the result of a crash. The failover time is measured from the last moment at which
   * the crashed node was seen alive, so it is never underestimated.
   */
  private String describeCrash(String dead, String leader, long lastSeenAliveNanos)
      throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    Optional<String> next = LocalCluster.leader(cluster);
    for (; next.isEmpty(); next = LocalCluster.leader(cluster)) {
      if (System.nanoTime() - deadline > 0) {
        return dead
            + " killed, no leader after "
            + TIMEOUT.toSeconds()
            + " s: an election requires two of the three nodes to reach each other";
      }
      Thread.sleep(POLL_MILLIS);
    }
    String leaderText =
        next.get().equals(leader)
            ? leader + " still leads"
            : next.get()
                + " leads after "
                + (System.nanoTime() - lastSeenAliveNanos) / 1_000_000
                + " ms";
    return dead
        + " killed, "
        + leaderText
        + ", "
        + describeLosses(System.nanoTime() + TIMEOUT.toNanos());
  }

  private String describeLosses(long deadline) throws InterruptedException {
    while (true) {
      try {
        return loads.stream().mapToInt(RecordedLoad::lost).sum() + " acknowledged writes lost";
      } catch (RuntimeException e) {
        if (System.nanoTime() - deadline > 0) {
          return "but the writes cannot be read back right now: " + e.getMessage();
        }
        Thread.sleep(POLL_MILLIS);
      }
    }
  }
}
