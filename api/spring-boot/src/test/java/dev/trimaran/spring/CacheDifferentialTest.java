package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import java.lang.reflect.Modifier;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Spring's default cache is the oracle: the same calls must give the same results and the same
 * hits.
 */
@Tag("slow")
@Tag("seeded")
class CacheDifferentialTest {
  private static final int CALLS = 1500;

  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().nodes(1).cache().timeout(Await.TIMEOUT).build();

  private record Call(String method, boolean isHit, String result) {}

  @Test
  void behavesLikeTheDefaultCache(@TempDir Path directory) {
    Seeds.forEach(
        1,
        seed -> {
          try (URLClassLoader loader = new GeneratedService(new Random(seed)).compile(directory)) {
            Class<?> service = loader.loadClass("Service");
            var local =
                Applications.runner()
                    .withClassLoader(loader)
                    .withBean(service)
                    .withPropertyValues("trimaran.cache.fail-on-uncacheable=true");
            var cluster =
                local.withPropertyValues(
                    "trimaran.cluster.redis=" + CLUSTER.redisUri(),
                    "trimaran.cluster.timeout=1m",
                    "trimaran.cluster.namespace=" + seed);
            List<Call> expected =
                play("default", local.withBean(ConcurrentMapCacheManager.class), service, seed);
            assertThat(expected).filteredOn(Call::isHit).hasSizeGreaterThan(CALLS / 3);
            for (List<Call> actual :
                List.of(
                    play("local", local, service, seed), play("cluster", cluster, service, seed))) {
              IntStream.range(0, CALLS)
                  .forEach(i -> assertThat(actual.get(i)).isEqualTo(expected.get(i)));
            }
          }
        });
  }

  private static List<Call> play(
      String side, ApplicationContextRunner runner, Class<?> service, long seed) {
    List<Call> calls = new ArrayList<>();
    runner.run(context -> {
      var random = new Random(seed);
      while (calls.size() < CALLS) {
        int number = random.nextInt(GeneratedService.METHODS);
        String action = random.nextInt(5) > 0 ? "get" : random.nextBoolean() ? "put" : "evict";
        Object key = service.getMethod("key" + number, Random.class).invoke(null, random);
        long version = random.nextLong();
        var isHit = new AtomicBoolean(action.equals("get"));
        LongSupplier run =
            () -> {
              isHit.set(false);
              return version;
            };
        Object result =
            service
                .getMethod(action + number, Object.class, LongSupplier.class)
                .invoke(context.getBean(service), key, run);
        calls.add(new Call(action + number, isHit.get(), describe(result, new ArrayList<>())));
      }
    });
    System.out.printf(
        "seed %d, %s cache: %d hits in %d reads%n",
        seed,
        side,
        calls.stream().filter(Call::isHit).count(),
        calls.stream().filter(call -> call.method.startsWith("get")).count());
    return calls;
  }

  /** Prints everything that a caller can observe, without the product's own comparison. */
  private static String describe(@Nullable Object value, List<Object> outer) {
    if (value == null || outer.stream().anyMatch(each -> each == value)) {
      return value == null ? "null" : "cycle";
    }
    List<@Nullable Object> parts = new ArrayList<>();
    String kind = value.getClass().getName();
    switch (value) {
      case Collection<?> all -> {
        kind =
            (all instanceof Set)
                + "/"
                + (all instanceof SortedSet)
                + "/"
                + all.stream().allMatch(all::contains);
        parts.addAll(all);
      }
      case Map<?, ?> map -> {
        kind = "map";
        map.forEach((key, element) -> parts.addAll(Arrays.asList(key, map.get(key))));
      }
      case Optional<?> optional -> parts.add(optional.orElse(null));
      case ResponseEntity<?> response ->
          parts.addAll(
              Arrays.asList(
                  response.getStatusCode(),
                  response.getHeaders().getFirst("ETAG"),
                  response.getBody()));
      case Date date -> kind += date.getTime() + " " + date;
      case Object other when other instanceof Enum || other.getClass().getModule().isNamed() ->
          kind += ObjectUtils.nullSafeToString(other);
      default ->
          ReflectionUtils.doWithFields(
              value.getClass(),
              field -> {
                field.setAccessible(true);
                parts.add(field.get(value));
              },
              field -> !Modifier.isStatic(field.getModifiers()));
    }
    List<Object> path = Stream.concat(outer.stream(), Stream.of(value)).toList();
    return kind + parts.stream().map(part -> describe(part, path)).toList();
  }
}
