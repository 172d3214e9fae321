package dev.trimaran.operations.demo;

import dev.trimaran.client.retry.Retry;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.process.StoreLeader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Detects that a node has exited, for any reason, and reports the new leader and the number of lost
 * writes.
 */
final class CrashMonitor {

  private static final long POLL_MILLIS = 15;
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Retry POLL = Retry.every(Duration.ofMillis(POLL_MILLIS)).within(TIMEOUT);

  private final ClusterDirectory cluster;
  private final List<RecordedLoad> loads;
  private final Consumer<String> out;

  CrashMonitor(ClusterDirectory cluster, List<RecordedLoad> loads, Consumer<String> out) {
    this.cluster = cluster;
    this.loads = loads;
    this.out = out;
  }

  /** Monitors the nodes until the thread is interrupted. */
  void run() throws InterruptedException {
    List<Member> members = cluster.requireLayout().members();
    List<Member> before = members.stream().filter(cluster::isRunning).toList();
    String leader = "";
    long lastSeenAliveNanos = System.nanoTime();
    for (int turn = 0; ; turn++) {
      long nanos = System.nanoTime();
      List<Member> now = members.stream().filter(cluster::isRunning).toList();
      for (Member node : before) {
        if (!now.contains(node)) {
          out.accept(describeCrash(node.name(), leader, lastSeenAliveNanos));
        }
      }
      before = now;
      lastSeenAliveNanos = nanos;
      if (turn % 20 == 0) {
        leader = StoreLeader.find(cluster).orElse(leader);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /**
   * Describes the result of a crash. The failover time is measured from the last moment at which
   * the crashed node was seen alive, so it is never underestimated.
   */
  private String describeCrash(String dead, String leader, long lastSeenAliveNanos)
      throws InterruptedException {
    Retry.Attempts attempts = POLL.start();
    Optional<String> next = StoreLeader.find(cluster);
    for (; next.isEmpty(); next = StoreLeader.find(cluster)) {
      if (!attempts.pause()) {
        return dead
            + " killed, no leader after "
            + TIMEOUT.toSeconds()
            + " s: an election requires two of the three nodes to reach each other";
      }
    }
    String leaderText =
        next.get().equals(leader)
            ? leader + " still leads"
            : next.get()
                + " leads after "
                + (System.nanoTime() - lastSeenAliveNanos) / 1_000_000
                + " ms";
    return dead + " killed, " + leaderText + ", " + describeLosses(POLL.start());
  }

  private String describeLosses(Retry.Attempts attempts) throws InterruptedException {
    while (true) {
      try {
        return loads.stream().mapToInt(RecordedLoad::lost).sum() + " acknowledged writes lost";
      } catch (RuntimeException e) {
        if (!attempts.pause()) {
          return "but the writes cannot be read back right now: " + e.getMessage();
        }
      }
    }
  }
}
