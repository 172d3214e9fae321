package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.MutuallyExclusiveConfigurationPropertiesException;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

class EventStoreAutoConfigurationTest {

  record Deposited(int amount) {}

  static class Application {
    @Bean
    JsonEvents events() {
      return JsonEvents.of(Deposited.class);
    }

    @Bean
    DataSource database() {
      return new JdbcDataSource();
    }
  }

  static class WithItsOwnLog {
    @Bean
    EventLog memory() {
      return new MemoryEventLog();
    }
  }

  @TempDir private Path directory = Path.of("");

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
          .withUserConfiguration(Application.class);

  private ApplicationContextRunner embedded() {
    return runner.withPropertyValues("trimaran.events.directory=" + directory);
  }

  @Test
  void aStoreInADirectoryIsClosedWithTheContext() {
    for (int start = 1; start <= 2; start++) { // the first context must release the directory
      int events = start;
      embedded()
          .run(context -> {
            assertThat(context).hasSingleBean(EmbeddedEvents.class).hasSingleBean(Projector.class);
            EventStore store = context.getBean(EventStore.class);
            store.append("account-7", ExpectedRevision.ANY, List.of(new Deposited(100)));
            assertThat(store.read("account-7")).hasSize(events);
          });
    }
  }

  @Test
  void aDirectoryInUseFailsStartupWithItsPath() {
    embedded()
        .run(first ->
            embedded()
                .run(second ->
                    assertThat(second)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining(directory.toString())));
  }

  @Test
  void theEndpointsPropertyCreatesARemoteLog() {
    runner
        .withPropertyValues(
            "trimaran.events.endpoints=a:2113,b:2113", "trimaran.events.username=ann")
        .run(context ->
            assertThat(context)
                .hasSingleBean(RemoteEventLog.class)
                .hasSingleBean(EventStore.class));
  }

  @Test
  void aUserDefinedLogBeanTakesPrecedence() {
    embedded()
        .withUserConfiguration(WithItsOwnLog.class)
        .run(context ->
            assertThat(context.getBean(EventStore.class).log()).isInstanceOf(MemoryEventLog.class));
  }

  @Test
  void createsNoEventStoreBeansWithoutConfiguration() {
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
        .run(context ->
            assertThat(context)
                .hasNotFailed()
                .doesNotHaveBean(EventLog.class)
                .doesNotHaveBean(EventStore.class)
                .doesNotHaveBean(Projector.class));
  }

  @Test
  void eachContextHasItsOwnStoreInMemoryInATestOrOnRequest() {
    for (var each :
        List.of(runner, embedded().withPropertyValues("trimaran.events.in-memory=true"))) {
      each.run(first -> {
        first
            .getBean(EventStore.class)
            .append("a", ExpectedRevision.ANY, List.of(new Deposited(1)));
        each.run(second -> assertThat(second.getBean(EventStore.class).read("a")).isEmpty());
      });
    }
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aMissingStoreFailsStartupOutsideATest() {
    var loader = new FilteredClassLoader("dev.trimaran.testcluster", "dev.trimaran.events.testkit");
    var production = runner.withClassLoader(loader);
    production.run(context ->
        assertThat(context)
            .getFailure()
            .hasMessageContainingAll("postgresql.enabled=true", "trimaran.events.in-memory=true"));
    for (var correct :
        List.of(
            production.withPropertyValues("trimaran.events.in-memory=true"),
            production.withUserConfiguration(WithItsOwnLog.class),
            production.withBean(
                EventStore.class,
                () -> EventStore.over(new MemoryEventLog(), JsonEvents.of(Deposited.class))),
            new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
                .withClassLoader(loader))) {
      correct.run(context -> assertThat(context).hasNotFailed());
    }
  }

  @ParameterizedTest
  @CsvSource({"username=ann", "tls=true", "tls-cert=app.crt", "in-memory=false"})
  void anIncompleteConfigurationDoesNotFallBackToMemory(String property) {
    runner
        .withPropertyValues("trimaran.events." + property)
        .run(context -> assertThat(context).doesNotHaveBean(EventLog.class));
  }

  @ParameterizedTest
  @CsvSource({
    "endpoints=db, a node address must be host:port",
    "timeout=0s, the timeout must be positive",
    "tls-ca=nowhere.pem, nowhere.pem",
    "tls-crl=nowhere.crl, nowhere.crl",
    "tls-cert=app.crt, set trimaran.events.tls-key",
    "tls-key=app.key, set trimaran.events.tls-cert",
  })
  void anInvalidPropertyFailsStartupWithTheReason(String property, String reason) {
    runner
        .withPropertyValues("trimaran.events.endpoints=db:2113", "trimaran.events." + property)
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .satisfies(cause -> assertThat(cause).hasMessageContaining(reason)));
  }

  @Test
  void rejectsADirectoryCombinedWithEndpoints() {
    embedded()
        .withPropertyValues("trimaran.events.endpoints=db:2113")
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasRootCauseInstanceOf(MutuallyExclusiveConfigurationPropertiesException.class));
  }

  @Test
  void anUnknownPropertyIsAnError() {
    runner
        .withPropertyValues("trimaran.events.directori=events")
        .run(context ->
            assertThat(context)
                .getFailure()
                .rootCause()
                .hasMessageContaining("trimaran.events.directori"));
  }
}
