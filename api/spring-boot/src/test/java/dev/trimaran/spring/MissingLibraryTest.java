package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** If a property needs a missing library, the error names the dependency. */
class MissingLibraryTest {

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(MissingLibraryAutoConfiguration.class))
          .withClassLoader(
              new FilteredClassLoader(Cache.class, EmbeddedEvents.class, RemoteEventLog.class));

  @ParameterizedTest
  @CsvSource({
    "trimaran.events.directory=events, trimaran-event-sourcing-embedded",
    "trimaran.events.endpoints=db:2113, trimaran-event-sourcing-toolkit",
    "trimaran.events.endpoints[0]=db:2113, trimaran-event-sourcing-toolkit",
    "trimaran.cache.time-to-live=10m, trimaran-cache-node",
    "trimaran.cache.caches.books.time-to-live=10m, trimaran-cache-node",
  })
  void theErrorNamesTheDependency(String property, String artifact) {
    runner
        .withPropertyValues(property)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasMessageContaining("add the dependency dev.trimaran:" + artifact));
  }

  @Test
  void startsIfNoPropertyNeedsTheMissingLibrary() {
    runner.run(context -> assertThat(context).hasNotFailed());
  }
}
