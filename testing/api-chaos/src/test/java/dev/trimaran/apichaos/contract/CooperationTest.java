package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapWatch;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvSecurity;
import dev.trimaran.raft.client.mvcc.KeyValue;
import dev.trimaran.testcluster.RequestFault;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A client's threads, listeners and keys do not interfere with each other. */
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
  void serializesThreadsThatUpdateTheSameEntry() throws Exception {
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

  @ParameterizedTest
  @CsvSource({"TRIMARAN,true", "TRIMARAN,false", "FOREIGN,true", "FOREIGN,false"})
  void aLockIsHandedOverWithoutAReadButNeverToADeletedKey(Backend backend, boolean isLocal)
      throws Exception {
    Trimaran first = client(backend);
    Trimaran second = isLocal ? first : client(backend);
    second.lock(name).acquire(WAIT).close();
    // A sweep can add requests, so one undisturbed round suffices.
    Await.asserted(() -> {
      LockHandle holder = first.lock(name).acquire(WAIT);
      long before = second.statistics().requests();
      Future<LockHandle> waiter = threads.submit(() -> second.lock(name).acquire(WAIT));
      awaitKeys(2);
      holder.close();
      result(waiter).close();
      assertThat(second.statistics().requests() - before).isEqualTo(isLocal ? 3 : 2);
    });
    LockHandle holder = first.lock(name).acquire(WAIT);
    var waiter = CompletableFuture.supplyAsync(() -> second.lock(name).acquire(WAIT), threads);
    awaitKeys(2);
    keys().stream()
        .filter(key -> key.getCreateRevision() > holder.token())
        .forEach(key -> delete(key.getKey().toStringUtf8()));
    holder.close();
    long token = result(waiter).token();
    assertThat(keys()).map(KeyValue::getCreateRevision).containsExactly(token);
  }

  @Test
  void aBusyClientMovesToTheLeader() {
    List<String> nodes =
        new ArrayList<>(Backend.cluster().etcdEndpoints().stream().map(String::valueOf).toList());
    for (int first = 0; first < nodes.size(); first++) {
      Collections.rotate(nodes, 1);
      var client =
          closing(
              KvClient.connectRequiringLeader(
                  KvClientConfig.of(nodes).withTimeout(WAIT), KvSecurity.none()));
      Await.until(
          "the leader answers",
          () ->
              Stream.generate(() -> client.status().join())
                  .limit(40)
                  .anyMatch(status -> status.getLeader() == status.getHeader().getMemberId()));
    }
  }

  @Test
  void injectedRequestFaultsDoNotAffectTheObserverUser() {
    RequestFault fault =
        Backend.cluster().onRequest(request -> request.text().contains(name)).always().reject();
    closing((AutoCloseable) fault::remove);
    Trimaran observer =
        closing(Backend.TRIMARAN.builder().login(TrimaranCluster.OBSERVER, "any").build());
    assertThat(observer.counter(name).incrementAndGet()).isEqualTo(1);
    assertThat(observer.cache(name, String.class, String.class).get("key")).isEmpty();
    assertThat(observer.events().read(Read.stream(name)).events()).isEmpty();
    assertThat(fault.hasFired()).isFalse();
  }
}
