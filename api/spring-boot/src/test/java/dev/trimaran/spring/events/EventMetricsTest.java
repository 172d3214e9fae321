package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** Projections and processes of the auto-configured beans have meters. */
class EventMetricsTest {

  record Deposited(String account, int amount) {}

  static class Application {
    @Bean
    EventLog log() {
      return new MemoryEventLog();
    }

    @Bean
    JsonEvents events() {
      return JsonEvents.of(Deposited.class);
    }

    @Bean
    DataSource database() {
      var database = new JdbcDataSource();
      database.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
      return database;
    }

    @Bean
    MeterRegistry meters() {
      return new SimpleMeterRegistry();
    }
  }

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  EventStoreAutoConfiguration.class, EventMetricsAutoConfiguration.class))
          .withUserConfiguration(Application.class);

  private static double gauge(MeterRegistry meters, String name) {
    return meters.get(name).gauge().value();
  }

  @Test
  void publishesProjectionMetrics() {
    Projection deposits =
        Projection.named("deposits")
            .schema("CREATE TABLE {deposits} (amount INTEGER)")
            .on(
                Deposited.class,
                (event, db) -> db.update("INSERT INTO {deposits} VALUES (?)", event.amount()));
    runner.run(context -> {
      MeterRegistry meters = context.getBean(MeterRegistry.class);
      long last = deposit(context.getBean(EventStore.class));
      try (var running = context.getBean(Projector.class).inline(deposits)) {
        assertThat(running.await(last, Await.TIMEOUT)).isTrue();
        assertThat(meters.get("trimaran.projection.events").tag("projection", "deposits").counter())
            .satisfies(events -> assertThat(events.count()).isEqualTo(2));
        assertThat(gauge(meters, "trimaran.projection.behind")).isZero();
        assertThat(gauge(meters, "trimaran.projection.stuck")).isZero();
      }
      assertThat(gauge(meters, "trimaran.projection.behind")).isNaN();
    });
  }

  @Test
  void publishesProcessMetrics() {
    Decider<Input<Deposited>, Integer, Action> broken =
        Decider.of(
            0,
            (input, _) -> {
              throw new NullPointerException("street");
            },
            (steps, action) -> steps);
    var thanks =
        ProcessDefinition.<Integer, Deposited>of("thanks", broken)
            .follows(Deposited.class, Deposited::account);
    runner.run(context -> {
      MeterRegistry meters = context.getBean(MeterRegistry.class);
      EventStore store = context.getBean(EventStore.class);
      deposit(store);
      try (var worker = store.worker(thanks)) {
        while (worker.runOnce(Duration.ZERO)) {}
        assertThat(meters.get("trimaran.process.events").tag("process", "thanks").counter())
            .satisfies(events -> assertThat(events.count()).isEqualTo(2));
        assertThat(meters.get("trimaran.process.failures").counter().count()).isEqualTo(2);
        assertThat(gauge(meters, "trimaran.process.stuck")).isEqualTo(2);
      }
    });
  }

  @Test
  void countsCommandsThatAreRejectedAfterTheEndOfTheirProcess() {
    record Thank() {}
    Decider<Input<Deposited>, Integer, Action> thanking =
        Decider.of(
            0,
            (input, state) -> List.of(new Action.Send("mail", new Thank()), new Action.End()),
            (state, action) -> state);
    Decider<Thank, Integer, Deposited> rejecting =
        Decider.of(
            0,
            (command, state) -> {
              throw new IllegalStateException("no address");
            },
            (state, event) -> state);
    var thanks =
        ProcessDefinition.of("thanks", thanking)
            .follows(Deposited.class, Deposited::account)
            .commands(Thank.class, rejecting);
    runner.run(context -> {
      EventStore store = context.getBean(EventStore.class);
      deposit(store);
      try (var worker = store.worker(thanks)) {
        while (worker.runOnce(Duration.ZERO)) {}
      }
      var rejections = context.getBean(MeterRegistry.class).get("trimaran.process.rejections");
      assertThat(rejections.tag("process", "thanks").counter().count()).isEqualTo(2);
    });
  }

  private static long deposit(EventStore store) {
    List<Deposited> both = List.of(new Deposited("ann", 1), new Deposited("bob", 2));
    store.append("deposits", ExpectedRevision.ANY, both);
    return 1;
  }
}
