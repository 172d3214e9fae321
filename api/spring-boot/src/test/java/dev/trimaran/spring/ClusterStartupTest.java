package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.spring.cache.TrimaranCaches;
import dev.trimaran.spring.job.OncePerCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.LoggingCacheErrorHandler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

/** Tests the cluster properties, and configuration errors at startup. No server runs. */
@Tag("slow")
class ClusterStartupTest {
  private final String uri = Applications.unusedUri();
  private final ApplicationContextRunner remote =
      Applications.runner().withPropertyValues("trimaran.cluster.uri=" + uri);

  private static void fails(ApplicationContextRunner runner, String text) {
    runner.run(context -> assertThat(context).getFailure().hasStackTraceContaining(text));
  }

  @Test
  void keepsTheLocalCacheWithoutThePropertyOrOnRequest() {
    Applications.runner()
        .run(context ->
            assertThat(context)
                .doesNotHaveBean(Trimaran.class)
                .hasSingleBean(TrimaranCaches.class));
    remote
        .withPropertyValues("trimaran.cache.distributed=false")
        .run(context ->
            assertThat(context).hasSingleBean(Trimaran.class).hasSingleBean(TrimaranCaches.class));
  }

  @Test
  void startsWithoutAServerAndReportsThatInHealth() {
    remote
        .withPropertyValues("trimaran.cluster.timeout=50ms")
        .run(context -> {
          assertThat(context).doesNotHaveBean(TrimaranCaches.class).doesNotHaveBean(EventLog.class);
          assertThat(context.getBean(HealthIndicator.class).health())
              .hasFieldOrPropertyWithValue("status", Status.DOWN);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "cluster.url=x, trimaran.cluster.url",
    "cluster.uri=embeded, must be embedded",
    "cluster.directory=x, only one of",
    "cluster.embedded.directory=x, uri=embedded",
    "cluster.username=x, set together",
    "cluster.tls-key=x, set together",
    "cluster.ssl.bundle=x, trimaran.cluster.ssl.bundle",
    "cluster.session-ttl=10ms, trimaran.cluster.session-ttl",
    "cache.max-size=1MB, distributed=false",
    "cache.caches.a.time-to-live=0s, must be positive",
    "cache.caches.a.near-cache.max-entries=5, set near-cache.max-age"
  })
  void rejectsAWrongProperty(String property, String error) {
    fails(remote.withPropertyValues("trimaran." + property), error);
  }

  @Test
  void rejectsClusterFeaturesIfNoClusterIsConfigured() {
    fails(
        Applications.runner().withPropertyValues("trimaran.cluster.namespace=a"),
        "select no cluster");
    fails(
        Applications.runner().withPropertyValues("trimaran.cache.caches.a.near-cache.max-age=1s"),
        "need the distributed cache");
    fails(Applications.runner().withBean(SameName.class), "has no cluster");
  }

  @Test
  void namesTheMissingLibrary() {
    var bare =
        remote.withClassLoader(new FilteredClassLoader(Trimaran.class, EmbeddedMember.class));
    fails(bare, "dev.trimaran:trimaran-client");
    fails(
        bare.withPropertyValues("trimaran.cluster.uri=embedded"), "dev.trimaran:trimaran-embedded");
  }

  @Test
  void namesTheRequiredSpringBoot() {
    List.of("4.1.0", "4.2.1", "10.0.0").forEach(SpringBootVersionCheck::check);
    assertThatThrownBy(() -> SpringBootVersionCheck.check("3.5.16"))
        .hasMessageContaining("needs Spring Boot 4.1 or later, but the application has 3.5.16");
  }

  static class Fallback implements CachingConfigurer {
    @Override
    public CacheErrorHandler errorHandler() {
      return new LoggingCacheErrorHandler();
    }
  }

  @Test
  void anErrorHandlerLetsMethodsRunWithoutTheCache() {
    remote
        .withPropertyValues("trimaran.cluster.timeout=20ms")
        .withBean(Fallback.class)
        .withBean(ClusterApplicationTest.Books.class)
        .run(context -> {
          var books = context.getBean(ClusterApplicationTest.Books.class);
          assertThat(books.find("a"))
              .contains(books.sync("a"))
              .contains(books.future("a").get())
              .contains(books.syncFuture("a").get());
        });
  }

  static class Delay {
    @OncePerCluster("a")
    @Scheduled(fixedDelay = 1)
    void run() {}
  }

  static class Unscheduled {
    @OncePerCluster("a")
    void run() {}
  }

  static class Asynchronous {
    @OncePerCluster("a")
    @Scheduled(fixedRate = 1)
    @Async
    void run() {}
  }

  static class SameName {
    @OncePerCluster("a")
    @Scheduled(fixedRate = 1)
    void first() {}

    @OncePerCluster("a")
    @Scheduled(fixedRate = 1)
    void second() {}
  }

  @Test
  void rejectsJobsThatCannotBeScheduledOncePerCluster() {
    fails(remote.withBean(Delay.class), "a fixed delay has no periods");
    fails(remote.withBean(Unscheduled.class), "exactly one @Scheduled");
    fails(remote.withBean(Asynchronous.class), "it is asynchronous");
    fails(remote.withBean(SameName.class), "its own name");
  }
}
