package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.CacheStatistics;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testcluster.TrimaranNode;
import dev.trimaran.testsupport.Await;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class CacheContractTest {
  static final Duration HOUR = Duration.ofHours(1);
  static final CacheOptions NEAR =
      CacheOptions.defaults().withNearCache(1000, HOUR).withLoadLease(HOUR);

  private final String name = Backend.unique();

  record Product(String name, List<String> tags) {}

  private DistributedCache<String, String> cache(Trimaran client) {
    return client.cache(name, String.class, String.class, NEAR);
  }

  static void inParallel(int count, IntConsumer task) {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, count)
          .mapToObj(i -> CompletableFuture.runAsync(() -> task.accept(i), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  static void awaitNearHit(DistributedCache<String, ?> cache, String key) {
    long before = cache.stats().nearHits();
    Await.until(
        "a near hit", () -> cache.get(key).isPresent() && cache.stats().nearHits() > before);
  }

  private Product loadProduct(String id) {
    return new Product(id, List.of("new"));
  }

  @Test
  void runsTheManualsExamplesAndSharesNoMutableValue() {
    try (Trimaran trimaran = Backend.TRIMARAN.connect()) {
      var products = trimaran.cache("products", String.class, Product.class);
      Product product = products.getOrLoad("p42", Duration.ofMinutes(30), this::loadProduct);
      products.remove("p42"); // after the product has changed in the database

      var options = CacheOptions.defaults().withNearCache(10_000, Duration.ofSeconds(5));
      var catalog = trimaran.cache("products", String.class, Product.class, options);

      catalog.put("p42", product);
      awaitNearHit(catalog, "p42");
      catalog.get("p42").orElseThrow().tags().clear();
      assertThat(catalog.get("p42")).contains(loadProduct("p42"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void storesExpiresAndRemoves(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var cache = client.cache(name, String.class, String.class);
      assertThat(cache.get("")).isEmpty();
      assertThat(cache.putIfAbsent("", "")).isTrue();
      assertThat(cache.putIfAbsent("", "x", HOUR)).isFalse();
      assertThat(cache.get("")).contains("");
      assertThat(cache.timeToLive("")).isEmpty();
      assertThat(cache.expire("", ChronoUnit.FOREVER.getDuration())).isTrue();
      assertThat(cache.timeToLive("")).isPresent();
      assertThat(cache.remove("")).isTrue();
      assertThat(cache.remove("")).isFalse();
      assertThat(cache.stats()).isEqualTo(new CacheStatistics(1, 1, 0, 0, 1, 1, 0));
      cache.put("k", "v", Duration.ofNanos(1));
      Await.until("the expiry", () -> !cache.contains("k"));
      String large = "ü\r\n".repeat(500_000);
      cache.put("k", large);
      assertThat(cache.get("k")).contains(large);
      assertThat(cache.compute("k", old -> Optional.empty())).isEmpty();
      assertThat(cache.contains("k")).isFalse();
      assertThatThrownBy(() -> cache.put("k", "v", Duration.ZERO)).isInstanceOf(Rejected.class);
    }
  }

  @ParameterizedTest
  @EnumSource
  void isolatesCachesWithSimilarNames(Backend backend) {
    try (Trimaran client = backend.builder().namespace(name + "[é]").build()) {
      var caches =
          Stream.of("*", "?", "a", "a/b", "\\a", "{a}", "%7Ba}")
              .map(each -> client.cache(each, String.class, String.class, NEAR))
              .toList();
      caches.forEach(cache -> cache.putAll(Map.of("b/c", "1", "c", "2"), HOUR));
      for (var cache : caches) {
        assertThat(cache.getAll(List.of("c", "none", "b/c", "c")).values())
            .containsExactly("2", "1");
        assertThat(cache.size()).isEqualTo(2);
        cache.clear();
        assertThat(cache.get("c")).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void servesThousandsOfVirtualThreadsThatSeeTheirOwnWrites(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var cache = cache(client);
      var plain = client.cache(name, String.class, String.class);
      inParallel(
          2000,
          i -> {
            for (String value : List.of("a" + i, "b" + i)) {
              plain.put("k" + i, value);
              assertThat(cache.get("k" + i)).contains(value);
            }
          });
      inParallel(30, i -> cache.compute("sum", old -> Optional.of(old.orElse("") + "x")));
      assertThat(cache.get("sum")).contains("x".repeat(30));
      cache.clear();
      assertThat(cache.size()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource
  void computeKeepsTheExpiryTimeUnlessItSetsOne(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var cache = client.cache(name, String.class, String.class);
      cache.compute("k", _ -> Optional.of("1"));
      assertThat(cache.timeToLive("k")).isEmpty();
      cache.compute("k", HOUR, _ -> Optional.of("2"));
      cache.compute("k", _ -> Optional.of("3"));
      assertThat(cache.get("k")).contains("3");
      assertThat(cache.timeToLive("k")).isPresent();
    }
  }

  @ParameterizedTest
  @EnumSource
  void invalidatesTheNearCacheOfAnotherClient(Backend backend) {
    try (Trimaran reader = backend.connect();
        Trimaran writer = backend.connect()) {
      cache(writer).put("a/k", "old");
      awaitNearHit(cache(reader), "a/k");
      cache(writer).put("a/k", "new");
      Await.asserted(() -> assertThat(cache(reader).get("a/k")).contains("new"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void loadsOnceInTheClusterOrOnceInEachClient(Backend backend) {
    try (Trimaran first = backend.connect();
        Trimaran second = backend.connect()) {
      var loads = new AtomicInteger();
      Function<String, String> loader =
          key -> {
            loads.incrementAndGet();
            Await.until(
                "all have missed",
                () -> cache(first).stats().misses() + cache(second).stats().misses() == 100);
            return "v";
          };
      inParallel(
          100,
          i ->
              assertThat(cache(i < 50 ? first : second).getOrLoad("k", HOUR, loader))
                  .isEqualTo("v"));
      assertThat(loads).hasValueBetween(1, backend == Backend.TRIMARAN ? 1 : 2);
      assertThat(cache(first).timeToLive("k")).isPresent();
    }
  }

  @ParameterizedTest
  @EnumSource
  void rejectsARecursiveLoadAndKeepsAValueWrittenDuringALoad(Backend backend) {
    try (Trimaran client = backend.connect()) {
      var cache = cache(client);
      assertThatThrownBy(() -> cache.getOrLoad("k", key -> cache.getOrLoad(key, again -> "v")))
          .hasMessageContaining("deadlock");
      assertThat(cache.getOrLoad("k", key -> "old " + cache.putIfAbsent(key, "new")))
          .isEqualTo("old true");
      assertThat(cache.get("k")).contains("new");
      cache.getOrLoad("removed", key -> "old " + cache.remove(key));
      assertThat(cache.contains("removed")).isEqualTo(backend == Backend.FOREIGN);
    }
  }

  @Test
  void refreshesAStaleValueInTheBackground() {
    try (Trimaran client = Backend.TRIMARAN.connect()) {
      Duration soft = Duration.ofMillis(1);
      assertThat(cache(client).getOrRefresh("k", soft, HOUR, key -> "old")).isEqualTo("old");
      assertThat(cache(client).getOrRefresh("k", soft, HOUR, key -> "new")).isEqualTo("old");
      Await.until(
          "the refresh",
          () -> cache(client).getOrRefresh("k", soft, HOUR, key -> "new").equals("new"));
    }
  }

  @Test
  void rejectsUnsupportedServerFeaturesAndRedisClusterPorts() {
    try (Trimaran client = Backend.FOREIGN.connect();
        Trimaran clusterPort =
            Trimaran.builder()
                .redis(Backend.cluster().redisClusterUris().getFirst().toString())
                .timeout(Backend.TIMEOUT)
                .build()) {
      var quorum =
          client.cache(name, String.class, String.class, NEAR.withReads(CacheOptions.Reads.QUORUM));
      assertThatThrownBy(() -> quorum.get("k")).hasMessageContaining("quorum reads");
      assertThatThrownBy(
              () -> cache(client).getOrRefresh("k", Duration.ofMillis(1), HOUR, key -> "v"))
          .hasMessageContaining("soft TTLs");
      assertThatThrownBy(() -> cache(clusterPort).get("k")).hasMessageContaining("Redis Cluster");
    }
  }

  @Test
  void failsOverInAShardedCluster() {
    try (TrimaranCluster cluster =
            TrimaranCluster.builder()
                .nodes(3)
                .shardedCache()
                .timeout(Await.TIMEOUT)
                .build()
                .start();
        Trimaran client =
            Trimaran.builder()
                .timeout(Backend.TIMEOUT)
                .redis(
                    cluster.redisUris().stream()
                        .map(URI::getAuthority)
                        .collect(Collectors.joining(",")))
                .build()) {
      var cache =
          client.cache(name, String.class, String.class, NEAR.withReads(CacheOptions.Reads.QUORUM));
      var plain = client.cache(name, String.class, String.class);
      Map<String, String> all =
          IntStream.range(0, 100).boxed().collect(Collectors.toMap(i -> "k" + i, i -> "v" + i));
      cache.putAll(all);
      assertThat(cache.getAll(all.keySet())).isEqualTo(all);
      for (String loaded : List.of("a", "b", "c", "{d}")) {
        var other = client.cache("other", String.class, String.class);
        other.getOrLoad(
            loaded,
            key -> {
              assertThat(other.size()).isZero();
              other.clear();
              return "old";
            });
        assertThat(other.getOrLoad(loaded, key -> "new")).isEqualTo("new");
        assertThat(other.remove(loaded)).isTrue();
      }
      assertThat(cache.size()).isEqualTo(all.size());

      TrimaranNode node = cluster.nodes().getFirst().pause();
      assertThat(plain.getAll(all.keySet())).isEqualTo(all);
      node.kill();
      Await.until("an empty near cache", () -> cache.stats().nearSize() == 0);
      assertThat(cache.getAll(all.keySet())).isEqualTo(all);
      cache.clear();
      assertThat(cache.getAll(all.keySet())).isEmpty();
    }
  }
}
