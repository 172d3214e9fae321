package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** No feature is active in these contexts, so Spring binds none of the properties. */
class UnknownPropertiesTest {
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(MissingLibraryAutoConfiguration.class));

  @ParameterizedTest
  @CsvSource({
    "trimaran.uri, trimaran.cluster.uri",
    "trimaran.cluster.url, trimaran.cluster.uri",
    "trimaran.cluster.name-spaces, trimaran.cluster.namespace",
    "trimaran.event.postgresql.enabled, trimaran.events.postgresql.enabled",
    "trimaran.cache.caches.books.time-to-life, trimaran.cache.caches.NAME.time-to-live",
  })
  void namesTheNearestPropertyButNotTheValue(String unknown, String nearest) {
    runner
        .withPropertyValues(unknown + "=secret")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContainingAll(unknown, "did you mean " + nearest + "?")
                .hasMessageNotContaining("secret"));
  }

  @Test
  void acceptsEverySpellingOfAKnownProperty() {
    runner
        .withPropertyValues(
            "trimaran.cluster.sessionTtl=5s",
            "trimaran.cluster.cache_timeout=5s",
            "trimaran.cluster.shared-locks[0]=leader",
            "trimaran.cluster.embedded.settings.cache.max-memory=1g",
            "trimaran.cache.caches[a.B/c].nearCache.max-age=1s",
            "trimaran.events.projections=",
            "trimaran.test.cluster-uri=trimaran://127.0.0.1",
            "trimaran-fleet.size=3")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void ignoresEnvironmentVariablesAndSystemProperties() {
    runner
        .withInitializer(context -> {
          var sources = context.getEnvironment().getPropertySources();
          sources.addLast(
              new SystemEnvironmentPropertySource(
                  "systemEnvironment", Map.of("TRIMARAN_JAVA_OPTS", "-ea")));
          sources.addLast(
              new MapPropertySource("systemProperties", Map.of("trimaran.version", "1")));
        })
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void ignoresAnEnvironmentVariableNamedLikeThePrefix() {
    var variables =
        new SystemEnvironmentPropertySource(
            "systemEnvironment", Map.of("TRIMARAN", "/opt/trimaran"));
    runner
        .withInitializer(
            context -> context.getEnvironment().getPropertySources().addLast(variables))
        .run(context -> assertThat(context).hasNotFailed());
  }
}
