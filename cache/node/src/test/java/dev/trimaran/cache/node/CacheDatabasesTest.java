package dev.trimaran.cache.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.model.CacheStats;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;

/** Tests embedded caches that are separate databases of one node. */
final class CacheDatabasesTest {

  private final CacheSettings<String, String> settings = CacheSettings.ofStrings().withDatabases(3);

  @Test
  void eachDatabaseHasItsOwnKeys() throws IOException {
    try (Cache<String, String> texts = Cache.start(settings)) {
      Cache<Long, Long> counts = texts.database(2, Codec.integers(), Codec.integers());
      texts.put("1", "one");
      assertThat(counts.getOrLoad(1L, key -> key + 1)).isEqualTo(2);
      assertThat(counts.compute(1L, old -> old.map(count -> count * 10))).contains(20L);
      assertThat(texts.getAll(List.of("1"))).containsEntry("1", "one");

      texts.clear();
      assertThat(texts.size()).isZero();
      assertThat(counts.size()).isEqualTo(1);
    }
  }

  @Test
  void clearingADatabaseDiscardsOnlyItsOwnPendingLoads() throws IOException {
    try (Cache<String, String> texts = Cache.start(settings)) {
      Cache<String, String> others = texts.database(1, Codec.strings(), Codec.strings());
      others.getOrLoad(
          "cleared",
          key -> {
            others.clear();
            return "old";
          });
      others.getOrLoad(
          "kept",
          key -> {
            texts.clear();
            return "new";
          });
      assertThat(others.get("cleared")).isEmpty();
      assertThat(others.get("kept")).contains("new");
    }
  }

  @Test
  void listenersArePerDatabaseAndClosingDatabaseZeroClosesTheCache() throws Exception {
    BlockingQueue<CacheEvent<?, ?>> heard = new LinkedBlockingQueue<>();
    Cache<String, String> first = Cache.start(settings);
    Cache<String, String> second = first.database(1, Codec.strings(), Codec.strings());
    first.listen(heard::add);
    second.listen(heard::add);
    second.put("k", "second");
    assertThat(heard.take()).isEqualTo(new CacheEvent.Created<>("k", Optional.of("second")));
    second.close();
    second.put("k", "nobody listens");
    first.put("k", "first");
    assertThat(heard.take()).isEqualTo(new CacheEvent.Created<>("k", Optional.of("first")));
    first.close();
    assertThatThrownBy(() -> second.get("k")).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void anInvalidDatabaseNumberIsRejected() throws IOException {
    try (Cache<String, String> cache = Cache.start(settings)) {
      for (int number : new int[] {-1, 0, 3}) {
        assertThatThrownBy(() -> cache.database(number, Codec.strings(), Codec.strings()))
            .isInstanceOf(IllegalArgumentException.class)
            .hasMessageContaining("has 3 databases");
      }
    }
  }

  @Test
  void statisticsReportHitsMissesKeysAndMemory() throws IOException {
    try (Cache<String, String> cache = Cache.start(settings.withMaxBytes(1 << 20))) {
      cache.put("k", "v");
      cache.get("k");
      cache.get("nothing");
      Await.until("the statistics are updated", () -> cache.stats().misses() > 0);
      CacheStats stats = cache.stats();
      assertThat(stats.hits()).isEqualTo(1);
      assertThat(stats.keys()).isEqualTo(1);
      assertThat(stats.maxBytes()).isEqualTo(1 << 20);
      assertThat(stats.usedBytes()).isPositive();
    }
  }

  @Test
  void computeKeepsTheExpiryTimeUnlessItSetsOne() throws IOException {
    try (Cache<String, String> cache = Cache.start(settings)) {
      cache.compute("k", _ -> Optional.of("1"));
      assertThat(cache.timeToLive("k")).isEmpty();
      cache.compute("k", Duration.ofHours(1), _ -> Optional.of("2"));
      cache.compute("k", _ -> Optional.of("3"));
      assertThat(cache.timeToLive("k")).isPresent();
    }
  }

  @Test
  void computeRejectsOnlyAWriteToItsOwnKey() throws IOException {
    try (Cache<String, String> cache = Cache.start(settings)) {
      Cache<String, String> other = cache.database(1, Codec.strings(), Codec.strings());
      cache.compute(
          "k",
          _ -> {
            other.put("k", "1");
            cache.put("other", "1");
            List<Runnable> writes =
                List.of(
                    () -> cache.put("k", "1"),
                    () -> cache.putAll(Map.of("k", "1")),
                    () -> cache.expire("k", Duration.ofHours(1)),
                    () -> cache.remove("k"),
                    () -> cache.compute("other", _ -> cache.compute("k", old -> old)));
            writes.forEach(write ->
                assertThatThrownBy(write::run).hasMessageContaining("inside the function"));
            return cache.get("k").or(() -> Optional.of("2"));
          });
      assertThat(cache.get("k")).contains("2");
      assertThat(cache.remove("k")).isTrue();
    }
  }
}
