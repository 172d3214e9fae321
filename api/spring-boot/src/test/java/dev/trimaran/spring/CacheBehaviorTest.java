package dev.trimaran.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.value.Codec;
import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.ApplicationContext;
import org.springframework.integration.transaction.PseudoTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Uncacheable values, deployments, codecs, expiry and transactions. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class CacheBehaviorTest {
  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().nodes(1).cache().timeout(Await.TIMEOUT).build();

  private final ApplicationContextRunner cluster =
      Applications.runner()
          .withPropertyValues(
              "trimaran.cluster.redis=" + CLUSTER.redisUri(),
              "trimaran.cluster.timeout=1m",
              "trimaran.cluster.namespace=" + UUID.randomUUID());

  record Box(Object content) {}

  static class Boxes {
    @Cacheable(cacheNames = "boxes", key = "#key", sync = true)
    public Box get(Object key, Object content) {
      return new Box(content);
    }

    @CachePut(cacheNames = "boxes", key = "#key")
    public Box put(Object key, Object content) {
      return new Box(content);
    }
  }

  private ApplicationContextRunner boxes(boolean isDistributed) {
    return cluster
        .withBean(Boxes.class)
        .withPropertyValues("trimaran.cache.distributed=" + isDistributed);
  }

  private static Cache cache(ApplicationContext context) {
    return requireNonNull(context.getBean(CacheManager.class).getCache("boxes"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @SuppressWarnings("unchecked")
  void returnsAnUncacheableValueAndRemovesTheOlderEntry(
      boolean isDistributed, CapturedOutput output) {
    Thread thread = Thread.currentThread();
    boxes(isDistributed)
        .run(context -> {
          Boxes boxes = context.getBean(Boxes.class);
          boxes.put("k", "old");
          assertThat(boxes.put("k", thread).content).isSameAs(thread);
          assertThat(boxes.get("k", thread).content).isSameAs(thread);
          assertThat(boxes.get("k", "new").content).isEqualTo("new");
          assertThat(output.getAll()).containsOnlyOnce("Box.content is a").contains("Boxes.put");
          var meters = new SimpleMeterRegistry();
          requireNonNull(
                  context
                      .getBean(CacheMeterBinderProvider.class)
                      .getMeterBinder(cache(context), List.of()))
              .bindTo(meters);
          assertThat(meters.get("trimaran.cache.uncacheable").functionCounter().count())
              .isEqualTo(2);

          var key = new Object();
          boxes.put(key, "first");
          assertThat(boxes.get(key, "second").content)
              .isEqualTo(isDistributed ? "second" : "first");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void changesWaitForTheCommit(boolean isDistributed) {
    var transactions = new TransactionTemplate(new PseudoTransactionManager());
    boxes(isDistributed)
        .withPropertyValues("trimaran.cache.transaction-aware=true")
        .run(context -> {
          Boxes boxes = context.getBean(Boxes.class);
          boxes.put("evicted", 1);
          Supplier<List<String>> keys =
              () ->
                  Stream.of("evicted", "put", "loaded")
                      .filter(key -> cache(context).get(key) != null)
                      .toList();
          for (boolean commits : List.of(false, true)) {
            transactions.executeWithoutResult(status -> {
              boxes.put("put", 1);
              boxes.get("loaded", 1);
              cache(context).evict("evicted");
              assertThat(keys.get()).containsExactly("put", "loaded");
              assertThat(CompletableFuture.supplyAsync(keys).join()).containsExactly("evicted");
              if (!commits) {
                status.setRollbackOnly();
              }
            });
          }
          assertThat(keys.get()).containsExactly("put", "loaded");
        });
  }

  @SuppressWarnings("unchecked")
  private static void assertExpiresIn(int days, ApplicationContextRunner runner) {
    runner.run(context -> {
      cache(context).put("k", "v");
      var stored = (KeyValueCache<Object, ?>) cache(context).getNativeCache();
      assertThat(stored.timeToLive("k").orElseThrow().plusHours(1).toDays()).isEqualTo(days);
    });
  }

  @Test
  void appliesSettingsWhoseCacheNameIsSpelledDifferently() {
    assertExpiresIn(2, cluster.withPropertyValues("trimaran.cache.caches.Box-es.time-to-live=2d"));
  }

  static class UpperCase implements Codec<Object> {
    @Override
    public byte[] encode(Object value) {
      return ((String) ((Box) value).content).toUpperCase(Locale.ROOT).getBytes(UTF_8);
    }

    @Override
    public Object decode(byte[] bytes) {
      return new Box(new String(bytes, UTF_8));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneCodecBeanCanApplyToAllValueTypes(boolean isDistributed) {
    boxes(isDistributed)
        .withBean(UpperCase.class)
        .run(context -> {
          Boxes boxes = context.getBean(Boxes.class);
          boxes.put("k", "tea");
          assertThat(boxes.get("k", "rum").content).isEqualTo("TEA");
          assertThat(boxes.get("rejected", 7).content).isEqualTo(7);
        });
  }

  @Test
  void anotherVersionOfTheApplicationSeesMisses(@TempDir Path directory) throws Exception {
    String first =
        """
        import java.util.*;
        public class Service {
          static class Part { int size; }
          public record Item<T>(T id, Part part) {}
          @org.springframework.cache.annotation.Cacheable(cacheNames = "items", key = "1", sync = true)
          public List<Item<Long>> get(Runnable onMiss) {
            onMiss.run();
            return List.of(new Item<>(Long.valueOf(1), new Part()));
          }
        }
        """;
    String grown = first.replace("int size;", "int size; boolean locked;");
    List<String> versions = List.of(first, first, grown, grown.replace("Long", "String"), first);
    assertThat(missesOf(versions, directory)).containsExactly(true, false, true, true, true);
  }

  @Test
  void noChangeOfAClassGivesAHitWithAnotherValue(@TempDir Path directory) throws Exception {
    String first =
        """
        import java.util.*;
        public class Service {
          enum State { OPEN, PAID }
          sealed interface Payment {}
          record Card() implements Payment {}
          static class Line { long cents; double weight; List<Integer> sizes; String note; }
          public record Order(Map<String, Line> lines, State state, List<Payment> payments) {}
          @org.springframework.cache.annotation.Cacheable(cacheNames = "orders", key = "1")
          public Order get(Runnable onMiss) {
            onMiss.run();
            return new Order(Map.of("a", new Line()), State.PAID, List.of(new Card()));
          }
        }
        """;
    List<String> versions = new ArrayList<>(List.of(first));
    for (String change :
        List.of(
            "cents/total",
            "String note;/",
            "double/int",
            "long/java.time.Instant",
            "List<Integer>/Set<Integer>",
            "List<Integer>/List<Long>",
            "PAID/SETTLED",
            "Card/Cash")) {
      String[] texts = change.split("/", -1);
      versions.addAll(List.of(first.replace(texts[0], texts[1]), first));
    }
    assertThat(missesOf(versions, directory)).containsOnly(true);
    assertThat(missesOf(List.of(first.replace("OPEN, PAID", "PAID, OPEN")), directory))
        .containsExactly(false);
  }

  /** Starts each version of a service in turn, and returns whether its call was a miss. */
  private List<Boolean> missesOf(List<String> versions, Path directory) throws Exception {
    List<Boolean> misses = new ArrayList<>();
    for (String source : versions) {
      try (URLClassLoader loader = GeneratedService.compile(directory, source)) {
        Class<?> service = loader.loadClass("Service");
        var isMiss = new AtomicBoolean();
        Runnable onMiss = () -> isMiss.set(true);
        cluster
            .withClassLoader(loader)
            .withBean(service)
            .run(context ->
                service.getMethod("get", Runnable.class).invoke(context.getBean(service), onMiss));
        misses.add(isMiss.get());
      }
    }
    return misses;
  }
}
