package dev.trimaran.chaos.process.overload;

import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.OutageMeter;
import dev.trimaran.chaos.process.run.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes consecutive numbers to one store, and checks that every acknowledged number remains. */
final class CheckedWriter implements Workload {

  private final Store store;
  private final Retries retries;
  private final Duration pause;
  private final OutageMeter meter = new OutageMeter();
  private final AtomicInteger attempts = new AtomicInteger();
  private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
  private final Tally tally = new Tally();
  private final List<Burst> writers = new ArrayList<>();

  /**
   * Creates a workload with one client for each node.
   *
   * @param pause the time between two writes of a client
   */
  CheckedWriter(Store store, Retries retries, Duration pause) {
    this.store = store;
    this.retries = retries;
    this.pause = pause;
  }

  @Override
  public String name() {
    return store.name();
  }

  @Override
  public List<OutageMeter> meters() {
    return List.of(meter);
  }

  @Override
  public void start() throws InterruptedException {
    store.fill(retries);
    for (Node node : retries.nodes()) {
      writers.add(new Burst(node, tally, new SplittableRandom(0)));
      writers
          .getLast()
          .repeat(
              1,
              random -> {
                Thread.sleep(pause);
                write(node);
              });
    }
  }

  private void write(Node node) throws IOException {
    int number = attempts.getAndIncrement();
    long startNanos = System.nanoTime();
    store.write(node, number);
    acknowledged.add(number);
    meter.recordAcknowledgment(startNanos, System.nanoTime());
  }

  int acknowledged() {
    return acknowledged.size();
  }

  int attempts() {
    return attempts.get();
  }

  @Override
  public void stop() throws InterruptedException {
    for (Burst writer : writers) {
      writer.stop();
    }
  }

  @Override
  public Findings checkNodes() throws InterruptedException {
    List<String> violations = new ArrayList<>();
    for (Node node : retries.nodes()) {
      List<Integer> lost = awaitWrites(node);
      if (!lost.isEmpty()) {
        violations.add(
            "%s has lost %s acknowledged writes, starting with number %s"
                .formatted(node, lost.size(), lost.getFirst()));
      }
      long missing = retries.on(node).get("read the initial data", store::countMissingFill);
      if (missing > 0) {
        violations.add(node + " has lost " + missing + " items of the initial data");
      }
    }
    return Findings.violated(violations);
  }

  /** Returns the numbers that are still missing after a follower has had time to catch up. */
  private List<Integer> awaitWrites(Node node) throws InterruptedException {
    long deadline = System.nanoTime() + retries.timeout().toNanos();
    while (true) {
      BitSet stored = retries.on(node).get("read the writes", at -> store.read(at, attempts()));
      List<Integer> lost = acknowledged.stream().filter(number -> !stored.get(number)).toList();
      if (lost.isEmpty() || System.nanoTime() - deadline > 0) {
        return lost;
      }
      Thread.sleep(500);
    }
  }

  @Override
  public void saveHistory(Path directory) throws IOException {
    Files.write(directory.resolve(name() + "-writer-errors.txt"), tally.errors());
  }

  @Override
  public void close() {
    store.close();
  }
}
