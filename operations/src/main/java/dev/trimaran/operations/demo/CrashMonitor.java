package dev.trimaran.operations.demo;

import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.local.process.StoreLeader;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/**
 * Detects that a node has exited, for any reason, and reports the new leader and the number of lost
 * writes.
 */
final class CrashMonitor {

  private static final long POLL_MILLIS = 15;
  private static final int POLLS_PER_LEADER_SEARCH = 20;

  /** An outage that lasts this long is reported before its end. */
  private static final Duration LONG_OUTAGE = Duration.ofSeconds(20);

  private final ClusterDirectory cluster;
  private final Map<String, RecordedLoad> loads;
  private final Consumer<String> out;
  private final List<Member> members;
  private final Map<Member, Optional<ProcessHandle>> processes = new HashMap<>();
  private String leader = "";

  CrashMonitor(ClusterDirectory cluster, Map<String, RecordedLoad> loads, Consumer<String> out) {
    this.cluster = cluster;
    this.loads = loads;
    this.out = out;
    this.members = cluster.requireLayout().members();
  }

  /** Monitors the nodes until the thread is interrupted. */
  void run() throws InterruptedException {
    long lastSeenAliveNanos = System.nanoTime();
    for (int turn = 0; ; turn++) {
      long nanos = System.nanoTime();
      Map<String, Boolean> exits = exits();
      if (!exits.isEmpty()) {
        var lost = count(load -> load.latestCheck().map(RecordedLoad.Check::lost).orElse(0));
        var outage = new Outage(lastSeenAliveNanos, leader, lost);
        exits.forEach(outage::addExit);
        nanos = follow(outage);
      } else if (turn % POLLS_PER_LEADER_SEARCH == 0) {
        leader = StoreLeader.find(cluster).orElse(leader);
      }
      lastSeenAliveNanos = nanos;
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Returns the nodes that have exited since the last call, and whether a fault killed each. */
  private Map<String, Boolean> exits() {
    Map<String, Boolean> exits = new LinkedHashMap<>();
    for (Member node : members) {
      Optional<ProcessHandle> now = cluster.process(node).running();
      Optional<ProcessHandle> before = processes.getOrDefault(node, Optional.empty());
      processes.put(node, now);
      if (before.isPresent() && !before.equals(now)) {
        exits.put(
            node.name(),
            new WritableDirectory(cluster.path()).timer(node).state() != NodeProcess.State.STOPPED);
      }
    }
    return exits;
  }

  /** Reports an outage when it has ended, and returns the time of the last look at the nodes. */
  private long follow(Outage outage) throws InterruptedException {
    for (boolean hasWarned = false; ; Thread.sleep(POLL_MILLIS)) {
      Optional<String> found = StoreLeader.find(cluster);
      outage.observe(found, System.nanoTime());
      leader = found.orElse(leader);
      Optional<Map<String, Integer>> lost = found.flatMap(_ -> readBack());
      long nanos = System.nanoTime();
      Map<String, Boolean> exits = exits();
      exits.forEach(outage::addExit);
      if (lost.isPresent() && exits.isEmpty()) {
        out.accept(outage.describe(lost.get()));
        return nanos;
      }
      if (!hasWarned && nanos - outage.startNanos() > LONG_OUTAGE.toNanos()) {
        hasWarned = true;
        out.accept(
            outage.describe()
                + (found.isEmpty()
                    ? ": an election requires two of the three nodes to reach each other"
                    : ", but the writes cannot be read back yet"));
      }
    }
  }

  private Optional<Map<String, Integer>> readBack() {
    try {
      return Optional.of(count(RecordedLoad::lost));
    } catch (RuntimeException _) {
      return Optional.empty(); // A system is still unavailable.
    }
  }

  private Map<String, Integer> count(ToIntFunction<RecordedLoad> counter) {
    Map<String, Integer> counts = new HashMap<>();
    loads.forEach((system, load) -> counts.put(system, counter.applyAsInt(load)));
    return counts;
  }
}
