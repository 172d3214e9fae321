package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.LocalCopy;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import junit.framework.TestResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class MapViewsTest {
  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().nodes(1).keyValueStore().cache().timeout(Await.TIMEOUT).build();

  private final Trimaran client =
      Trimaran.builder().uri(CLUSTER.uri()).timeout(Backend.TIMEOUT).build();
  private final String name = Backend.unique();

  @AfterEach
  void close() {
    client.close();
  }

  /**
   * The omitted features are ALLOWS_NULL_KEYS, ALLOWS_NULL_VALUES, SERIALIZABLE, KNOWN_ORDER (the
   * order is that of the encoded keys) and FAILS_FAST_ON_CONCURRENT_MODIFICATION (an iterator reads
   * a snapshot). No test is suppressed.
   */
  @Test
  void passesGuavasTestsForConcurrentMap() {
    var generator =
        new TestStringMapGenerator() {
          @Override
          protected Map<String, String> create(Map.Entry<String, String>[] entries) {
            var map = client.map(Backend.unique(), String.class, String.class);
            Stream.of(entries).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
            return map.asMap();
          }
        };
    var result = new TestResult();
    ConcurrentMapTestSuiteBuilder.using(generator)
        .named("asMap")
        .withFeatures(
            MapFeature.GENERAL_PURPOSE,
            MapFeature.ALLOWS_ANY_NULL_QUERIES,
            CollectionFeature.SUPPORTS_ITERATOR_REMOVE,
            CollectionSize.ANY)
        .createTestSuite()
        .run(result);
    assertThat(Collections.list(result.errors())).isEmpty();
    assertThat(Collections.list(result.failures())).isEmpty();
    System.out.println("Guava's tests: " + result.runCount());
    assertThat(result.runCount()).isGreaterThan(900);
  }

  record Cart(List<String> items) {}

  record NewCart(List<String> items, String coupon) {}

  @Test
  @SuppressWarnings("CollectionIncompatibleType")
  void updatesMayModifyTheirArgumentAndKeepUnknownFields() {
    var newer = client.map(name, Long.class, NewCart.class);
    ConcurrentMap<Long, Cart> carts = client.map(name, Long.class, Cart.class).asMap();
    newer.put(1L, new NewCart(List.of(), "x"));
    carts.computeIfPresent(1L, (key, cart) -> cart.items().add("tea") ? cart : null);
    assertThat(carts.replace(1L, new Cart(List.of("tea")), new Cart(List.of("rum")))).isTrue();
    assertThat(newer.get(1L)).contains(new NewCart(List.of("rum"), "x"));
    assertThat(carts.remove("1")).isNull();
    carts.put(1L, new Cart(List.of()));
    assertThat(newer.get(1L).orElseThrow().coupon()).isNull();

    KeyValueCache<Long, NewCart> cache = client.cache(name, Long.class, NewCart.class);
    cache.put(1L, new NewCart(List.of(), "x"));
    client
        .cache(name, Long.class, Cart.class)
        .compute(1L, old -> Optional.of(new Cart(List.of("tea"))));
    assertThat(cache.get(1L)).contains(new NewCart(List.of("tea"), "x"));
  }

  @Test
  void everyWriteRejectsAnAmbiguousKeyAndItsEntryCanBeRemoved() {
    var map = client.map(name, Object.class, String.class);
    var cache = client.cache(name, Object.class, String.class);
    map.put(7, "old");
    cache.put(7, "old");
    List<Runnable> writes =
        List.of(
            () -> map.put(7L, "a"),
            () -> map.putIfAbsent(7L, "a"),
            () -> map.replace(7L, "old", "a"),
            () -> map.register(7L, "a"),
            () -> map.compute(7L, (key, old) -> "a"),
            () -> map.asMap().put(7L, "a"),
            () -> cache.put(7L, "a"),
            () -> cache.putIfAbsent(7L, "a"),
            () -> cache.putAll(Map.of(7L, "a")),
            () -> cache.compute(7L, old -> Optional.of("a")),
            () -> cache.getOrLoad(7L, key -> "a"));
    assertThat(writes)
        .allSatisfy(
            write -> assertThatThrownBy(write::run).hasMessageContaining("share one entry"));
    assertThat(map.get(7L)).contains("old");
    assertThat(map.remove(7L)).isTrue();
    assertThat(cache.remove(7L)).isTrue();
  }

  @Test
  void aLocalCopySurvivesOutagesAndNeverAppearsEmpty() throws InterruptedException {
    var map = client.map(name, String.class, Integer.class);
    IntStream.range(0, 40).forEach(i -> map.put("k" + i, i));
    LocalCopy<String, Integer> early = map.localCopy();
    assertThat(early.awaitReady(Await.TIMEOUT)).isTrue();
    assertThat(early.asMap()).hasSize(40);

    CLUSTER.nodes().getFirst().kill();
    LocalCopy<String, Integer> late = map.localCopy();
    assertThat(late.awaitReady(Duration.ofMillis(50))).isFalse();
    assertThatThrownBy(() -> late.get("k1")).hasMessageContaining("awaitReady");
    assertThat(early.get("k1")).contains(1);
    CLUSTER.nodes().getFirst().restart();
    assertThat(late.awaitReady(Await.TIMEOUT)).isTrue();

    client.map(name, String.class, String.class).put("k2", "text");
    map.remove("k1");
    Await.until(
        "the copies have followed", () -> early.get("k1").isEmpty() && late.get("k1").isEmpty());
    assertThatThrownBy(() -> late.get("k2")).hasMessageContaining("is not a");
    client.close();
    assertThatThrownBy(() -> late.get("k3")).hasMessageContaining("closed");
  }
}
