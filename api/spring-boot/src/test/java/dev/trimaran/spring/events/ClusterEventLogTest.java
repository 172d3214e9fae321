package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.io.loopback.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.mock.env.MockEnvironment;

class ClusterEventLogTest {

  @Test
  void aTemporaryNodeIsNotADurableStore() {
    var configuration = new ClusterEventLogAutoConfiguration();
    var properties = new MockEnvironment().withProperty("trimaran.cluster.uri", "embedded");
    var test = new DefaultListableBeanFactory();
    var clock = new TestClock(test.getBeanProvider(ManualClock.class));
    var production = new DefaultListableBeanFactory();
    production.setBeanClassLoader(
        new FilteredClassLoader("dev.trimaran.testcluster", "dev.trimaran.events.testkit"));
    try (var client = Trimaran.connect("trimaran://127.0.0.1:" + FreePorts.pick())) {
      assertThat(configuration.eventLog(client, properties, test, clock)).isNotNull();
      assertThatThrownBy(() -> configuration.eventLog(client, properties, production, clock))
          .hasMessageContainingAll("embedded.directory=", "in-memory=true");

      properties.setProperty("trimaran.events.in-memory", "false");
      assertThatThrownBy(() -> configuration.eventLog(client, properties, test, clock))
          .hasMessageContaining("loses its events");

      properties.setProperty("trimaran.cluster.embedded.directory", "data");
      assertThat(configuration.eventLog(client, properties, production, clock)).isNotNull();
    }
  }

  /** With AOT processing, Spring calls a bean method without evaluating its conditions. */
  @ParameterizedTest
  @CsvSource({
    "events.in-memory,false",
    "events.postgresql.enabled,true",
    "events.directory,a",
    "events.endpoints,a:1",
    "cluster.uri,embedded"
  })
  void aMemoryLogChosenAtBuildTimeRejectsThePropertiesOfAnotherLog(String name, String value) {
    var properties = new MockEnvironment().withProperty("trimaran." + name, value);
    var beans = new DefaultListableBeanFactory();
    var clock = new TestClock(beans.getBeanProvider(ManualClock.class));
    assertThatThrownBy(
            () -> new EventStoreAutoConfiguration().memoryEventLog(properties, beans, clock))
        .hasMessageContainingAll(name, "AOT");
  }
}
