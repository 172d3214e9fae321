package dev.trimaran.chaos.process.cache;

import dev.trimaran.chaos.process.cluster.UnavailableException;
import dev.trimaran.chaos.process.resp.RespClient;
import dev.trimaran.chaos.process.workload.OutageMeter;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The clients of a cache fault test. They append to a fixed set of Redis lists, and each list has
 * three writers. Two writers act as ordinary Redis clients and connect to different nodes, so a
 * fault in one node cannot disconnect both. The third writer acts as a Redis Cluster client.
 * Additional keys are written once at the start, so that there is data to move when nodes join or
 * leave.
 */
final class CacheLoad implements AutoCloseable {

  private static final int STATIC_KEY_COUNT = 5_000;

  private static final int LIST_COUNT = 10;
  private static final int BATCH_SIZE = 500;
  private static final Duration WRITE_PAUSE = Duration.ofMillis(25);
  private static final Duration SLOTS_PAUSE = Duration.ofMillis(50);

  private interface Step {
    void run() throws IOException;
  }

  private final CacheCluster cluster;
  private final Errors errors = new Errors();
  private final SlotChecker slots = new SlotChecker(errors);
  private final List<ListWriter.Target> lists = new ArrayList<>();
  private final List<FutureTask<Boolean>> running = new ArrayList<>();
  private volatile boolean stopped;

  CacheLoad(CacheCluster cluster) {
    this.cluster = cluster;
    for (int i = 0; i < LIST_COUNT; i++) {
      lists.add(new ListWriter.Target(new KeyLedger("list:" + i), new OutageMeter(), errors));
    }
  }

  private static String staticValue(int number) {
    return String.format(Locale.ROOT, "%08d", number).repeat(25);
  }

  void start() throws IOException {
    try (var client = new RespClient(cluster.members().getFirst().clientAddress())) {
      for (int first = 0; first < STATIC_KEY_COUNT; first += BATCH_SIZE) {
        Stream<String> pairs =
            IntStream.range(first, first + BATCH_SIZE)
                .boxed()
                .flatMap(i -> Stream.of("rest:" + i, staticValue(i)));
        client.call(Stream.concat(Stream.of("MSET"), pairs).toArray(String[]::new));
      }
    }
    for (int i = 0; i < LIST_COUNT; i++) {
      for (int j = 0; j < 3; j++) {
        var writer = new ListWriter(lists.get(i), cluster::members, i + j, j == 2);
        repeat(writer::step, WRITE_PAUSE, writer::close);
      }
    }
    for (CacheCluster.Node node : cluster.all()) {
      repeat(() -> slots.poll(node.name(), node.cluster()), SLOTS_PAUSE, () -> {});
    }
  }

  private void repeat(Step step, Duration pause, Step last) {
    var task =
        new FutureTask<>(() -> {
          while (!stopped) {
            step.run();
            Thread.sleep(pause);
          }
          last.run();
          return true;
        });
    running.add(task);
    Thread.startVirtualThread(task);
  }

  List<String> keys() {
    return lists.stream().map(list -> list.ledger().key()).toList();
  }

  /**
   * Waits until every list has accepted a new write. Only writes that start after this method is
   * called are counted.
   *
   * @param signalledNanos the time at which the fault was injected
   * @return the time from {@code signalledNanos} until the last list accepted a write
   */
  Duration awaitService(long signalledNanos) throws InterruptedException {
    long now = System.nanoTime();
    lists.forEach(list -> list.meter().faultInjected(signalledNanos, now));
    List<Duration> outages = new ArrayList<>();
    for (ListWriter.Target list : lists) {
      if (!list.meter().awaitService(CacheCluster.TIMEOUT)) {
        throw new UnavailableException(
            list.ledger().key()
                + " has accepted no write for "
                + CacheCluster.TIMEOUT.toSeconds()
                + " s");
      }
      outages.add(list.meter().outages().getLast());
    }
    return outages.stream().max(Comparator.naturalOrder()).orElseThrow();
  }

  /**
   * Returns the longest time for which any list has gone without an acknowledged write. Each call
   * restarts the measurement.
   */
  Duration getAndResetLongestStall() {
    return lists.stream()
        .map(list -> list.ledger().getAndResetLongestStall())
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Stops the clients, reads all keys from every node, and returns the violations. */
  List<String> check() throws IOException, InterruptedException {
    close();
    for (FutureTask<Boolean> task : running) {
      try {
        task.get();
      } catch (ExecutionException e) {
        throw new IOException("a client has failed: " + e.getCause(), e);
      }
    }
    List<String> found = new ArrayList<>();
    for (CacheCluster.Node node : cluster.members()) {
      try (var client = new RespClient(node.clientAddress())) {
        for (ListWriter.Target list : lists) {
          client.send("LRANGE", list.ledger().key(), "0", "-1");
          found.addAll(list.ledger().violations(client.reply()));
        }
        found.addAll(checkStaticKeys(client));
      }
    }
    return found.stream().distinct().toList();
  }

  private static List<String> checkStaticKeys(RespClient client) throws IOException {
    Stream<String> keys = IntStream.range(0, STATIC_KEY_COUNT).mapToObj(i -> "rest:" + i);
    client.send(Stream.concat(Stream.of("MGET"), keys).toArray(String[]::new));
    List<String> values = client.reply();
    long wrong =
        IntStream.range(0, STATIC_KEY_COUNT)
            .filter(i -> !values.get(i).equals(staticValue(i)))
            .count();
    return wrong == 0
        ? List.of()
        : List.of(wrong + " keys that were never modified are lost or wrong");
  }

  CacheReport.Writes writes() {
    return lists.stream()
        .map(list -> list.ledger().writes())
        .reduce(CacheReport.Writes::plus)
        .orElseThrow();
  }

  Errors errors() {
    return errors;
  }

  SlotChecker slots() {
    return slots;
  }

  /** Signals the clients to stop after their current requests. */
  @Override
  public void close() {
    stopped = true;
  }
}
