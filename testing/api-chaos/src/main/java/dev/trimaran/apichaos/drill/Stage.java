package dev.trimaran.apichaos.drill;

import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** The cluster of one drill, and the violations that the drill has found. */
final class Stage {
  static final Duration WAIT = Duration.ofSeconds(60);

  private static final int MAX_REPORTED_VIOLATIONS = 3;

  final ClusterUnderTest cluster;

  /** Whether the application has this drill's planted bug. */
  final boolean hasBug;

  private final Queue<String> violations = new ConcurrentLinkedQueue<>();

  Stage(ClusterUnderTest cluster, boolean hasBug) {
    this.cluster = cluster;
    this.hasBug = hasBug;
  }

  TrimaranBuilder client() {
    return Trimaran.builder()
        .uri("trimaran://" + String.join(",", cluster.endpoints()))
        .timeout(WAIT);
  }

  void startNodes() throws IOException, InterruptedException {
    synchronized (cluster) { // Drills can run concurrently.
      for (Node node : cluster.members()) {
        if (!node.process().isAlive()) {
          cluster.restart(node);
        }
      }
      cluster.awaitAll(WAIT);
    }
  }

  /** Runs a task on many threads at once, and waits for them. A failed call is a violation. */
  void inParallel(int count, IntConsumer task) {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, count)
          .forEach(i ->
              threads.execute(() -> {
                try {
                  task.accept(i);
                } catch (RuntimeException e) {
                  violations.add("a call failed: " + e);
                }
              }));
    }
  }

  static boolean succeeds(Runnable call) {
    try {
      call.run();
      return true;
    } catch (TrimaranException e) {
      return false;
    }
  }

  void check(boolean condition, String violation) {
    if (!condition) {
      violations.add(violation);
    }
  }

  Findings findings() {
    return Findings.violated(
        violations.stream().distinct().limit(MAX_REPORTED_VIOLATIONS).toList());
  }
}
