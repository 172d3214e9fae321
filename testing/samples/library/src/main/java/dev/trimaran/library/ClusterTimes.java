package dev.trimaran.library;

import dev.trimaran.testcluster.ClusterBuilder;
import dev.trimaran.testcluster.TrimaranCluster;
import java.util.concurrent.TimeUnit;

/**
 * Uses a test cluster without JUnit, and prints how long it takes to start and reset. The optional
 * arguments after the first are the number of nodes and a system: cache, kv or events.
 */
public final class ClusterTimes {

  private ClusterTimes() {}

  public static void main(String[] arguments) {
    String system = arguments.length > 2 ? arguments[2] : "all";
    ClusterBuilder builder =
        TrimaranCluster.builder().nodes(arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1);
    switch (system) {
      case "cache" -> builder.cache();
      case "kv" -> builder.keyValueStore();
      case "events" -> builder.eventStore();
      default -> builder.cache().keyValueStore().eventStore();
    }
    for (String name : new String[] {"first", "second"}) {
      try (TrimaranCluster cluster = builder.build()) {
        long start = millis(cluster::start);
        System.out.printf(
            "%s cluster: start %s ms, reset %s ms%n", name, start, millis(cluster::reset));
      }
    }
  }

  private static long millis(Runnable action) {
    long began = System.nanoTime();
    action.run();
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
  }
}
