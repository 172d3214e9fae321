package dev.trimaran.testcluster.engine;

import dev.trimaran.testcluster.spi.Engine;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** One snapshot for each system of a cluster. */
record ClusterData(List<ServerSet> systems, List<Snapshot> snapshots) implements Engine.Data {

  /** The time without a write after which an application's background threads count as started. */
  private static final Duration STARTED = Duration.ofMillis(100);

  /** The time without a write after which background threads count as idle. */
  private static final Duration IDLE = Duration.ofMillis(10);

  /** Ends the wait for an application that writes all the time. */
  private static final int MAX_PAUSES = 20;

  static ClusterData capture(List<ServerSet> systems, Deadline deadline) {
    awaitQuiet(systems, STARTED, deadline);
    return new ClusterData(systems, systems.stream().map(each -> each.capture(deadline)).toList());
  }

  void restore(Deadline deadline) {
    awaitQuiet(systems, IDLE, deadline); // Consumers finish the previous test's messages.
    snapshots.forEach(snapshot -> snapshot.restore(deadline));
    awaitQuiet(systems, IDLE, deadline); // Watchers and near caches receive the changes.
  }

  private static void awaitQuiet(List<ServerSet> systems, Duration pause, Deadline deadline) {
    List<Object> previous = List.of();
    for (int i = 0; i < MAX_PAUSES; i++) {
      List<Object> versions = systems.stream().map(each -> each.version(deadline)).toList();
      if (versions.equals(previous)) {
        return;
      }
      previous = versions;
      try {
        Thread.sleep(pause);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  @Override
  public Engine.Data withChanges(Engine.Data before, Engine.Data after) {
    List<Snapshot> earlier = ((ClusterData) before).snapshots;
    List<Snapshot> later = ((ClusterData) after).snapshots;
    return new ClusterData(
        systems,
        IntStream.range(0, snapshots.size())
            .mapToObj(i -> snapshots.get(i).withChanges(earlier.get(i), later.get(i)))
            .toList());
  }
}
