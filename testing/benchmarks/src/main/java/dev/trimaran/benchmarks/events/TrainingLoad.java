package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.load.Ranges;
import dev.trimaran.benchmarks.load.Workload;
import java.time.Duration;
import java.util.List;

/**
 * Sends a few seconds of typical requests while the launcher records the server's AOT cache, so
 * that the cache contains JIT profiles of the request paths. The arguments are the comma-separated
 * endpoints of the key-value store and those of the event store.
 */
final class TrainingLoad {

  private static final int CLIENTS = 30;
  private static final int VALUE_BYTES = 256;
  private static final int KEYS = 1000;
  private static final int STREAMS = 30;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private TrainingLoad() {}

  public static void main(String[] args) throws InterruptedException {
    var keys = new KeySpace(KEYS);
    try (var generator = new LoadGenerator()) {
      run(generator, args[0], Puts.inOrder(keys, VALUE_BYTES), KEYS);
      run(generator, args[0], Puts.random(keys, VALUE_BYTES), 4000);
      run(generator, args[0], new Ranges(keys, VALUE_BYTES), 4000);
      // Ten such appends in flight would exceed a connection's flow-control window.
      var oneClient = new LoadShape(List.of(args[1].split(",")[0]), 1, 1);
      check(generator.runCalls(new Fill(VALUE_BYTES), oneClient, STREAMS, TIMEOUT));
      run(generator, args[1], new AppendCalls("training", CLIENTS, 1, VALUE_BYTES), 1000);
      var reads = new Reads(STREAMS, EventData.STREAM_EVENTS, VALUE_BYTES, CLIENTS);
      run(generator, args[1], reads, 500);
    }
  }

  private static void run(LoadGenerator generator, String endpoints, Workload workload, int calls)
      throws InterruptedException {
    List<String> addresses = List.of(endpoints.split(","));
    var shape = new LoadShape(addresses, addresses.size(), CLIENTS);
    check(generator.runCalls(workload, shape, calls, TIMEOUT));
  }

  private static void check(LoadResult result) {
    if (result.errors() > 0) {
      throw new IllegalStateException("a request failed: " + result.firstError());
    }
  }
}
