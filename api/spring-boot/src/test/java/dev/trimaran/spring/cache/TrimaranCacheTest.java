package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.core.env.StandardEnvironment;

/** Tests the contract of Spring's Cache interface. */
class TrimaranCacheTest {

  static final CachePolicy POLICY =
      CachePolicy.of(
          new CacheProperties(null, null, Map.of(), null, false, false, false, true),
          new DefaultListableBeanFactory(),
          new StandardEnvironment());

  private final TrimaranCaches caches =
      new TrimaranCaches(new ValueCodec(getClass().getClassLoader()), 8 << 20, POLICY);
  private final TrimaranCache cache = caches.getCache("books");

  TrimaranCacheTest() throws IOException {}

  @AfterEach
  void close() {
    caches.close();
  }

  @Test
  void aValueLargerThanTheCacheFailsNoCallAndLeavesNoStaleValue() {
    byte[] large = new byte[9 << 20];
    cache.put("other", "kept");
    cache.put("k", "stale");

    cache.put("k", large);
    assertThat(cache.putIfAbsent("k", large)).isNull();
    assertThat(cache.get("k", () -> large)).isSameAs(large);

    assertThat(cache.get("k")).isNull();
    assertThat(cache.get("other", String.class)).isEqualTo("kept");
  }

  @Test
  void cachesNullValues() {
    cache.put("k", null);
    assertThat(cache.get("k")).isNotNull().extracting(Cache.ValueWrapper::get).isNull();
    assertThat(cache.get("k", () -> "loaded")).isNull();
    assertThat(cache.putIfAbsent("k", "v")).isNotNull();
    assertThat(cache.get("nothing")).isNull();
    assertThat(cache.<String>get("loaded", () -> null)).isNull();
    assertThat(cache.get("loaded")).isNotNull();
  }

  @Test
  void concurrentMissesCallTheLoaderOnce() throws Exception {
    var loads = new AtomicInteger();
    var begun = new CountDownLatch(1);
    List<Future<String>> answers = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 20; i++) {
        answers.add(
            threads.submit(() ->
                cache.get(
                    "k",
                    () -> {
                      begun.await();
                      return "load " + loads.incrementAndGet();
                    })));
      }
      begun.countDown();
    }
    for (Future<String> answer : answers) {
      assertThat(answer.get()).isEqualTo("load 1");
    }
    assertThat(cache.puts()).isEqualTo(1);
  }

  @Test
  void wrapsALoaderFailureInValueRetrievalException() {
    assertThatThrownBy(() ->
            cache.get(
                "k",
                () -> {
                  throw new IOException("away");
                }))
        .isInstanceOf(Cache.ValueRetrievalException.class)
        .hasCauseInstanceOf(IOException.class);
    assertThat(cache.get("k")).isNull();
  }

  @Test
  void cachesTheResultOfAFuture() {
    assertThat(cache.retrieve("k")).isNull();
    assertThat(cache.retrieve("k", () -> CompletableFuture.supplyAsync(() -> "v")).join())
        .isEqualTo("v");
    assertThat(cache.retrieve("k")).isNotNull();
    assertThatThrownBy(
            cache.retrieve("l", () -> CompletableFuture.failedFuture(new IOException("away")))
                ::join)
        .hasCauseInstanceOf(IOException.class);
  }

  @Test
  void evictionAndInvalidationDoNotAffectOtherCaches() {
    TrimaranCache other = caches.getCache("others");
    other.put("k", "other");
    assertThat(cache.putIfAbsent("k", "v")).isNull();
    assertThat(cache.evictIfPresent("k")).isTrue();
    assertThat(cache.evictIfPresent("k")).isFalse();
    cache.put("k", "v");
    assertThat(cache.invalidate()).isTrue();
    assertThat(cache.invalidate()).isFalse();
    assertThat(cache.get("k")).isNull();
    assertThat(other.get("k", String.class)).isEqualTo("other");
  }

  @Test
  void limitsTheNumberOfCaches() {
    for (int i = 1; i < TrimaranCaches.MAX_CACHES; i++) {
      caches.getCache("cache " + i).put("k", "v");
    }
    assertThatThrownBy(() -> caches.getCache("one more"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("the cache 'one more' because the limit of 256 caches is reached");
  }

  @Test
  void clearRemovesAllEntries() {
    cache.put("a", "1");
    cache.put("b", "2");
    cache.clear();
    assertThat(cache.get("a")).isNull();
    assertThat(cache.get("b")).isNull();
  }
}
