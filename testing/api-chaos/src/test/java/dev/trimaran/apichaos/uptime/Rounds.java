package dev.trimaran.apichaos.uptime;

import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** Runs workloads in turn. A workload that fails, as during an election, is repeated. */
final class Rounds {
  private final Map<String, Workload> workloads = new LinkedHashMap<>();
  private final Map<String, Long> nanos = new TreeMap<>();
  private final Map<String, Integer> failures = new TreeMap<>();
  private long lastId;
  private int completed;

  Rounds add(String name, Workload workload) {
    workloads.put(name, workload);
    return this;
  }

  /** Adds a workload for each protocol of a node. */
  Rounds addProtocols(String node, Target target, int valueBytes) {
    return add(node + " probes", new ProbeLoad(target))
        .add(node + " etcd", new KeyValueLoad(target, valueBytes))
        .add(node + " redis", new CacheLoad(target))
        .add(node + " events", new EventLoad(target, valueBytes));
  }

  void run(int rounds) {
    for (int i = 0; i < rounds; i++) {
      workloads.forEach(this::repeatUntilDone);
      completed++;
    }
  }

  int completed() {
    return completed;
  }

  void repeatUntilDone(String name, Workload workload) {
    long start = System.nanoTime();
    while (true) {
      try {
        workload.run(++lastId);
        nanos.merge(name, System.nanoTime() - start, Long::sum);
        return;
      } catch (Exception e) {
        if (System.nanoTime() - start > Await.TIMEOUT.toNanos()
            || e instanceof InterruptedException) {
          throw new AssertionError("the workload '" + name + "' keeps failing", e);
        }
        if (failures.merge(name, 1, Integer::sum) <= 3) {
          System.out.println("repeating the workload '" + name + "' after " + e);
        }
        Await.pause(Duration.ofMillis(100));
      }
    }
  }

  @Override
  public String toString() {
    Map<String, Long> millis = new TreeMap<>(nanos);
    millis.replaceAll((name, total) -> total / 1_000_000);
    return completed + " rounds; milliseconds: " + millis + "; repeated: " + failures;
  }
}
