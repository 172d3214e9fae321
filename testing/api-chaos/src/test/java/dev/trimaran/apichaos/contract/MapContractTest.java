package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.Counter;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.MapChange;
import dev.trimaran.client.api.Registration;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.etcd.CompactionRequest;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class MapContractTest {
  record Invoice(String customer, long cents) {}

  private final String name = Backend.unique();

  private DistributedMap<String, String> map(Trimaran client) {
    return client.map(name, String.class, String.class);
  }

  static void compact(Backend backend) {
    try (var raw =
        KvClient.connect(
            KvClientConfig.of(List.of(backend.etcdEndpoint())).withTimeout(Backend.TIMEOUT))) {
      long revision = KvClient.join(raw.get("any")).getHeader().getRevision();
      KvClient.join(
          raw.compact(
              CompactionRequest.newBuilder().setRevision(revision).setPhysical(true).build()));
    }
  }

  static String text(MapChange<String, String> change) {
    return change.key() + "=" + change.value().orElse("-");
  }

  @ParameterizedTest
  @EnumSource
  void runsTheExamplesOfTheManual(Backend backend) throws Exception {
    try (Trimaran trimaran = backend.builder().namespace(name + "/").build()) {
      var invoices = trimaran.map("invoices", Long.class, Invoice.class);
      try (var lock = trimaran.lock(name).acquire(Backend.TIMEOUT)) {
        invoices.fencedBy(lock).put(1001L, new Invoice("Ada", 4200));
      }
      assertThat(invoices.get(1001L)).contains(new Invoice("Ada", 4200));
      var limits = trimaran.map("limits", String.class, Integer.class);
      limits.put("uploads", 10);
      limits.replace("uploads", 10, 20);
      limits.compute("uploads", (key, old) -> old == null ? 1 : old + 1);
      assertThat(limits).containsExactly(Map.entry("uploads", 21));
      assertThat(trimaran.counter("invoice-numbers").incrementAndGet()).isEqualTo(1);
      assertThat(trimaran.health().problems()).isEmpty();
    }
    try (var raw =
        KvClient.connect(
            KvClientConfig.of(List.of(backend.etcdEndpoint())).withTimeout(Backend.TIMEOUT))) {
      assertThat(List.of("/maps/invoices/1001", "/counters/invoice-numbers"))
          .map(key -> KvClient.join(raw.get(name + key)).getKvs(0).getValue().toStringUtf8())
          .containsExactly("{\"customer\":\"Ada\",\"cents\":4200}", "1");
    }
  }

  @ParameterizedTest
  @EnumSource
  void writesConditionallyAndIsolatesMapsByName(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var map = map(client);
      var nested = client.map(name + "/b", String.class, String.class);
      nested.put("c", "nested");
      for (String key : List.of("", "b/c", "{*:é}\0")) {
        assertThat(map.putIfAbsent(key, "")).isTrue();
        assertThat(map.putIfAbsent(key, "x")).isFalse();
        assertThat(map.replace(key, "x", "y")).isFalse();
        assertThat(map.remove(key, "x")).isFalse();
        assertThat(map.get(key)).contains("");
      }
      assertThat(map.remove("", "")).isTrue();
      assertThat(map.remove("")).isFalse();
      assertThat(map.compute("b/c", (key, old) -> null)).isEmpty();
      assertThat(map.size()).isEqualTo(1);
      map.clear();
      assertThat(map).isEmpty();
      assertThat(nested.remove("c")).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void theClusterRejectsWritesFromAStaleLockHolder(Backend backend) throws Exception {
    try (Trimaran client = backend.connect()) {
      LockHandle lock = client.lock(name).acquire(Backend.TIMEOUT);
      var fenced = map(client).fencedBy(new UnawareHolder(lock.key(), lock.token(), true));
      fenced.put("a", "1");
      lock.close();
      for (Runnable write :
          List.<Runnable>of(
              () -> fenced.put("a", "2"),
              () -> fenced.putIfAbsent("b", "2"),
              () -> fenced.remove("a"),
              () -> fenced.register("b", "2"),
              fenced::clear)) {
        assertThatThrownBy(write::run)
            .matches(e -> e instanceof Rejected rejected && rejected.is(Rejected.Reason.LOCK_LOST));
      }
      assertThat(fenced).containsExactly(Map.entry("a", "1"));
    }
  }

  private record UnawareHolder(String key, long token, boolean isHeld) implements LockHandle {
    @Override
    public void onLost(Runnable listener) {}

    @Override
    public void close() {}
  }

  @ParameterizedTest
  @EnumSource
  void iteratesOverOneRevisionUntilItIsCompacted(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var map = map(client);
      List<String> keys = IntStream.range(10, 45).mapToObj(Integer::toString).toList();
      keys.forEach(key -> map.put(key, "v"));
      var early = map.iterator();
      var late = map.iterator();
      map.clear();
      assertThat(early).toIterable().map(Map.Entry::getKey).isEqualTo(keys);
      compact(backend);
      assertThat(map.size()).isZero(); // Waits until this client's node has applied the compaction.
      assertThatThrownBy(() -> late.forEachRemaining(entry -> {}))
          .hasFieldOrPropertyWithValue("code", "COMPACTED");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aSlowOrFailingListenerNeitherMissesEventsNorDelaysOthers(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var map = map(client);
      map.put("0", "initial");
      List<String> slow = new CopyOnWriteArrayList<>();
      List<String> fast = new CopyOnWriteArrayList<>();
      var gate = new Semaphore(0);
      map.watch(change -> {
        gate.acquireUninterruptibly();
        slow.add(change.key());
      });
      map.watch(change -> {
        fast.add(change.key());
        if (fast.size() == 1) {
          throw new IllegalStateException("a planned failure");
        }
      });
      IntStream.rangeClosed(1, 4).forEach(i -> map.put(Integer.toString(i), "x".repeat(1_400_000)));
      map.clear();
      Await.until("the fast listener is done", () -> fast.size() == 10);
      gate.release(100);
      Await.until("the slow listener is done", () -> slow.size() >= 10);
      assertThat(String.join("", slow)).isEqualTo("0123401234");
    }
  }

  @ParameterizedTest
  @EnumSource
  void registrationsEndWithTheirHandleOrClient(Backend backend) {
    try (Trimaran observer = backend.connect()) {
      try (Trimaran client = backend.connect()) {
        var map = map(client);
        map.register("closed", "1").close();
        Registration replaced = map.register("open", "1");
        map.register("open", "2");
        replaced.close();
        Registration taken = map.register("taken", "1");
        map(observer).put("taken", "2");
        taken.close();
        Await.asserted(
            () -> assertThat(map).containsExactly(Map.entry("open", "2"), Map.entry("taken", "2")));
      }
      Await.asserted(() -> assertThat(map(observer)).containsExactly(Map.entry("taken", "2")));
    }
  }

  @ParameterizedTest
  @EnumSource
  void anUpdatedRegistrationStillEndsWithItsClient(Backend backend) {
    try (Trimaran observer = backend.connect()) {
      try (Trimaran client = backend.connect()) {
        var map = map(client);
        map.register("k", "1");
        map.replace("k", "1", "2");
        map.asMap().replace("k", "3");
        map.asMap().entrySet().forEach(entry -> entry.setValue("4"));
        map(observer).asMap().merge("k", "5", String::concat);
        assertThat(map.get("k")).contains("45");
        map.register("recreated", "1");
        map.remove("recreated");
        map.compute("recreated", (_, _) -> "2");
        map.compute("ordinary", (_, _) -> "1");
      }
      Await.asserted(() -> assertThat(map(observer)).containsExactly(Map.entry("ordinary", "1")));
    }
  }

  @ParameterizedTest
  @EnumSource
  void concurrentIncrementsReturnDistinctNumbers(Backend backend) {
    try (Trimaran one = backend.connect();
        Trimaran two = backend.connect();
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var numbers =
          IntStream.range(0, 20)
              .mapToObj(i ->
                  CompletableFuture.supplyAsync(
                      (i % 2 == 0 ? one : two).counter(name)::incrementAndGet, threads))
              .toList();
      assertThat(numbers).map(CompletableFuture::join).doesNotHaveDuplicates();
      Counter counter = one.counter(name);
      assertThat(counter.compareAndSet(19, 0)).isFalse();
      assertThat(counter.compareAndSet(20, Long.MAX_VALUE)).isTrue();
      assertThatThrownBy(counter::incrementAndGet).isInstanceOf(ArithmeticException.class);
    }
  }

  @Test
  void aServerWithoutDiscoveryServesMapsAndNamesTheMissingSetting() {
    try (Trimaran client =
        Trimaran.builder().uri(Backend.FOREIGN.etcdEndpoint()).timeout(Backend.TIMEOUT).build()) {
      assertThat(map(client).putIfAbsent("a", "1")).isTrue();
      assertThatThrownBy(() -> client.events().read(Read.stream(name)))
          .isInstanceOf(EventLogException.class)
          .hasMessageContaining("eventStore(...)");
    }
  }
}
