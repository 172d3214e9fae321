package dev.trimaran.benchmarks.library.child;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.benchmarks.library.child.ApiCalls.Operation;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ApiCallsTest {

  /** A correct adapter within one process. */
  public static class Local {
    final Map<String, String> entries = new ConcurrentHashMap<>();
    private final Semaphore permit = new Semaphore(1);
    private final LongAdder hits = new LongAdder();

    public Callable<AutoCloseable> lock(String name) {
      return () -> {
        permit.acquire();
        return permit::release;
      };
    }

    public Function<String, @Nullable String> reader(String cache) {
      return key -> {
        hits.increment();
        return entries.get(key);
      };
    }

    public BiConsumer<String, String> writer(String cache) {
      return entries::put;
    }

    public long nearHits(String cache) {
      return hits.sum();
    }
  }

  private static String run(Local adapter, Operation operation) throws Exception {
    var calls = new ApiCalls(adapter);
    calls.answer(operation.name());
    return calls.run(4, Duration.ZERO, Duration.ofMillis(10));
  }

  @ParameterizedTest
  @EnumSource
  void acceptsACorrectLibrary(Operation operation) throws Exception {
    assertThat(run(new Local(), operation).split(" ", -1)).hasSize(3);
  }

  @Test
  void rejectsALockThatDoesNotExclude() {
    var broken =
        new Local() {
          @Override
          public Callable<AutoCloseable> lock(String name) {
            return () -> () -> {};
          }
        };
    assertThatThrownBy(
            () -> {
              // Whether two threads overlap in one short run depends on the scheduler.
              for (int attempt = 0; attempt < 5_000; attempt++) {
                run(broken, Operation.CONTENDED);
              }
            })
        .hasMessageContaining("two threads hold the lock");
  }

  @Test
  void rejectsACacheThatLosesUpdates() {
    var broken =
        new Local() {
          @Override
          public BiConsumer<String, String> writer(String cache) {
            return entries::putIfAbsent;
          }
        };
    assertThatThrownBy(() -> run(broken, Operation.PUT)).hasMessageContaining("the cache returned");
  }

  @Test
  void rejectsReadsThatBypassTheNearCache() {
    var broken =
        new Local() {
          @Override
          public long nearHits(String cache) {
            return 0;
          }
        };
    assertThatThrownBy(() -> run(broken, Operation.NEAR)).hasMessageContaining("only 0 of");
  }
}
