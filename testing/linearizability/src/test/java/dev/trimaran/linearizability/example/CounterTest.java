package dev.trimaran.linearizability.example;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.linearizability.Call;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Model;
import dev.trimaran.linearizability.Recorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Finds a lost update in a counter, and passes once the counter is fixed. */
class CounterTest {

  static int incrementUnsafely(ConcurrentMap<String, Integer> store) {
    int next = store.getOrDefault("visits", 0) + 1;
    store.put("visits", next);
    return next;
  }

  static int incrementAtomically(ConcurrentMap<String, Integer> store) {
    while (true) {
      int current = store.getOrDefault("visits", 0);
      if (store.replace("visits", current, current + 1)) {
        return current + 1;
      }
    }
  }

  enum Operation {
    INCREMENT,
    READ
  }

  static class CounterModel implements Model<Integer, Operation, Integer> {
    @Override
    public Integer initial() {
      return 0;
    }

    @Override
    public Step<Integer, Integer> apply(Integer count, Operation operation) {
      return switch (operation) {
        case INCREMENT -> new Step<>(count + 1, count + 1);
        case READ -> new Step<>(count, count);
      };
    }

    @Override
    public boolean isReadOnly(Operation operation) {
      return operation == Operation.READ;
    }
  }

  static List<Call<Operation, Integer>> runClients(
      Function<ConcurrentMap<String, Integer>, Integer> increment) throws Exception {
    var store = new OverlappingStore();
    var recorder = new Recorder<Operation, Integer>();
    Callable<Boolean> client =
        () -> {
          for (int i = 0; i < 100; i++) {
            recorder.call(Operation.INCREMENT, () -> increment.apply(store));
            recorder.call(Operation.READ, () -> store.get("visits"));
          }
          return true;
        };
    try (var threads = Executors.newFixedThreadPool(2)) {
      for (var finished : threads.invokeAll(List.of(client, client))) {
        finished.get();
      }
    }
    return recorder.history();
  }

  @Test
  void theCounterIsLinearizable() throws Exception {
    var history = runClients(CounterTest::incrementAtomically);
    Checker.of(new CounterModel()).assertLinearizable(history);
  }

  @Test
  void aLostUpdateIsFound() throws Exception {
    var history = runClients(CounterTest::incrementUnsafely);
    assertThatThrownBy(() -> Checker.of(new CounterModel()).assertLinearizable(history))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("No order of the calls explains the history.")
        .hasMessageContaining("but the model returns");
  }

  @Test
  void thePageShowsThisCode() throws IOException {
    String code =
        Files.readString(
            Path.of("src/test/java/dev/trimaran/linearizability/example/CounterTest.java"));
    String page = Files.readString(Path.of("../../docs/testing/linearizability.md"));
    assertThat(Pattern.compile("(?s)```java\n(.*?)```").matcher(page).results())
        .hasSizeGreaterThan(3)
        .allSatisfy(fence -> assertThat(code).containsIgnoringWhitespaces(fence.group(1)));
  }

  @Test
  void anAsynchronousCallIsCompletedByAnotherThread() {
    var recorder = new Recorder<Operation, Integer>();
    var pending = recorder.invoke("client 1", Operation.INCREMENT);
    var reply = CompletableFuture.supplyAsync(() -> 1);
    var recorded =
        reply.whenComplete((result, error) -> {
          if (error == null) {
            pending.ok(result);
          } else {
            pending.unknown();
          }
        });
    recorded.join();
    Checker.of(new CounterModel()).assertLinearizable(recorder.history());
  }

  /** A map in which the first two reads overlap, so that the race occurs in every run. */
  @SuppressWarnings("serial")
  private static final class OverlappingStore extends ConcurrentHashMap<String, Integer> {

    private final CountDownLatch firstReads = new CountDownLatch(2);

    OverlappingStore() {
      put("visits", 0);
    }

    @Override
    public Integer getOrDefault(Object key, Integer fallback) {
      Integer value = super.getOrDefault(key, fallback);
      firstReads.countDown();
      try {
        assertThat(firstReads.await(60, SECONDS)).as("both clients have read").isTrue();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(e);
      }
      return value;
    }
  }
}
