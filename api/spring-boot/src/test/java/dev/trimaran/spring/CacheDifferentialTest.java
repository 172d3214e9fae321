package dev.trimaran.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;

/**
 * Spring's default cache is the oracle: the same calls must give the same results, also in another
 * JVM. Everyday keys and values must give the same hits too.
 */
@Tag("slow")
@Tag("seeded")
class CacheDifferentialTest {
  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().nodes(1).cache().timeout(Await.TIMEOUT).build();

  @Test
  void behavesLikeTheDefaultCache(@TempDir Path directory) throws IOException {
    try (var second = new SecondJvm()) {
      Seeds.forEach(1, seed -> compare(seed, directory, second));
    }
  }

  private static void compare(long seed, Path directory, SecondJvm second) throws Exception {
    var generated = new GeneratedService(new Random(seed));
    List<String> faults = new ArrayList<>();
    try (URLClassLoader loader = generated.compile(directory)) {
      String[] cluster = clusterProperties("values" + seed);
      second.startApplication(loader.getURLs()[0], cluster);
      Class<?> service = loader.loadClass("Service");
      var runner = Applications.runner().withClassLoader(loader).withBean(service);
      runner.run(context -> {
        var calls = new ServiceCalls(service, generated.methods);
        faults.addAll(calls.play("local", seed, ServiceInstance.of(context, service)));
      });
      runner
          .withPropertyValues(cluster)
          .run(context -> {
            var calls = new ServiceCalls(service, generated.methods);
            faults.addAll(
                calls.play("cluster", seed, ServiceInstance.of(context, service), second));
          });
      second.stopApplication();
    }
    assertNone(faults);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ordersLoadsAndEvictionsInTheLocalCache(boolean isTransactionAware) {
    var runner =
        Applications.runner()
            .withPropertyValues("trimaran.cache.transaction-aware=" + isTransactionAware);
    Seeds.forEach(1, seed -> runner.run(context -> interleave(seed, isTransactionAware, context)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ordersLoadsAndEvictionsOfTwoInstances(boolean isTransactionAware) {
    var runner =
        Applications.runner()
            .withPropertyValues(clusterProperties("calls" + isTransactionAware))
            .withPropertyValues("trimaran.cache.transaction-aware=" + isTransactionAware);
    runner.run(one ->
        runner.run(
            two -> Seeds.forEach(1, seed -> interleave(seed, isTransactionAware, one, two))));
  }

  private static void interleave(
      long seed, boolean isTransactionAware, ApplicationContext... instances) throws Exception {
    List<Cache> caches =
        Stream.of(instances)
            .map(context ->
                requireNonNull(context.getBean(CacheManager.class).getCache("seed" + seed)))
            .toList();
    try (var calls = new InterleavedCalls(seed, isTransactionAware, caches)) {
      assertNone(calls.play());
    }
  }

  private static void assertNone(List<String> faults) {
    assertThat(faults).withFailMessage(() -> String.join("\n", faults)).isEmpty();
  }

  private static String[] clusterProperties(String namespace) {
    return new String[] {
      "trimaran.cluster.redis=" + CLUSTER.redisUri(),
      "trimaran.cluster.timeout=1m",
      "trimaran.cluster.namespace=" + namespace + "/"
    };
  }
}
