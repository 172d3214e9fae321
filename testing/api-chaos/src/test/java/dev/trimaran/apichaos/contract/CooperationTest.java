package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.testsupport.Await;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A client's threads, listeners and keys do not get in each other's way. */
@Tag("slow")
class CooperationTest extends LockFixture {
  @ParameterizedTest
  @EnumSource
  void aLockWorksAmongNestedKeys(Backend backend) throws Exception {
    Trimaran client = client(backend);
    raw().put(name + "/m", "foreign").join();
    for (String directory : List.of("0", "maps", "z")) {
      IntStream.range(0, 70)
          .mapToObj(i -> raw().put(name + "/" + directory + "/" + i, ""))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertThat(client.lock(name).tryAcquire()).isEmpty();
    assertThat(client.election(name).leader()).contains("foreign");
    Future<LockHandle> waiter = threads.submit(() -> client.lock(name).acquire(WAIT));
    awaitKeys(212);
    delete(name + "/m");
    result(waiter).close();
    // A sweep can add requests, so one undisturbed round suffices.
    Await.asserted(() -> {
      long before = client.statistics().requests();
      client.lock(name).acquire(WAIT).close();
      assertThat(client.statistics().requests() - before).isEqualTo(2);
    });
  }

  @Test
  void threadsThatChangeOneEntryTakeTurns() throws Exception {
    var map = client().map(name, String.class, Integer.class);
    map.put("sum", 0);
    var calls = new AtomicInteger();
    Callable<?> add =
        () ->
            map.compute(
                "sum",
                (key, sum) -> {
                  calls.incrementAndGet();
                  return sum == null ? 1 : sum + 1;
                });
    threads.invokeAll(Collections.nCopies(50, add));
    assertThat(map.get("sum")).contains(50);
    assertThat(calls).hasValueLessThan(75);
  }

  @Test
  void aListenerClosesItsOwnWatchAndFinishesItsWork() throws Exception {
    var map = client().map(name, String.class, String.class);
    var watch = new CompletableFuture<MapWatch>();
    var removed = new CompletableFuture<Boolean>();
    watch.complete(
        map.watch(change -> {
          watch.join().close();
          removed.complete(map.remove(change.key()));
        }));
    assertThat(watch.get().awaitReady(WAIT)).isTrue();
    map.put("signal", "now");
    assertThat(result(removed)).isTrue();
  }
}
