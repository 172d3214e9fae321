package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;

/** Beans that define projections and processes run with the application. */
class RunningBeansTest {

  record Ordered(String order) {}

  record Shipped(String order) {}

  private static final Duration LONG = Await.TIMEOUT;

  private static final Projection SHIPMENTS =
      Projection.named("shipments")
          .schema("CREATE TABLE {shipments} (id VARCHAR(9))")
          .on(
              Shipped.class,
              (event, db) -> db.update("INSERT INTO {shipments} VALUES (?)", event.order()));

  private static final Decider<Input<Ordered>, Integer, Action> SHIP =
      Decider.of(
          0, (input, _) -> List.of(new Action.Send("parcels", new Shipped("7"))), (n, action) -> n);

  private static final ProcessDefinition<Integer, Ordered> SHIPPING =
      ProcessDefinition.of("shipping", SHIP)
          .follows(Ordered.class, Ordered::order)
          .commands(
              Shipped.class,
              Decider.<Shipped, Integer, Shipped>of(0, (it, _) -> List.of(it), (n, shipped) -> n));

  static class Definitions {
    @Bean
    Projection shipments() {
      return SHIPMENTS;
    }

    @Bean
    ProcessDefinition<Integer, Ordered> shipping() {
      return SHIPPING;
    }
  }

  static class OwnRuns {
    @Bean
    RunningProjection inline(Projector projector) {
      return projector.onQuarantine((_, quarantined) -> {}).inline(SHIPMENTS);
    }

    @Bean
    ProcessWorker<Integer, Ordered> worker(EventStore store) {
      return store.worker(SHIPPING).start();
    }
  }

  private final DataSource database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
          .withPropertyValues("trimaran.events.in-memory=true")
          .withBean(JsonEvents.class, () -> JsonEvents.of(Ordered.class, Shipped.class))
          .withBean(DataSource.class, () -> database)
          .withUserConfiguration(Definitions.class);

  private static List<String> projectionThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith("projection-shipments"))
        .toList();
  }

  @Test
  void definitionsRunAndSurviveAPauseOfTheContext() {
    runner.run(context -> {
      assertThat(Projector.list(database)).hasSize(1);
      context.stop();
      Await.asserted(() -> assertThat(projectionThreads()).isEmpty());
      context.start();

      EventStore store = context.getBean(EventStore.class);
      store.append("orders", ExpectedRevision.ANY, List.of(new Ordered("7")));
      for (long seen = 0; store.read("parcels").isEmpty(); seen++) {
        assertThat(store.log().awaitBeyond(seen, LONG)).isTrue();
      }
      long shipped = store.log().read(Read.stream("parcels")).events().getFirst().position();
      assertThat(context.getBean(RunningProjections.class).get("shipments").await(shipped, LONG))
          .isTrue();
      assertThat(context.getBean(RunningProcesses.class).get("shipping").stuck()).isEmpty();
    });
    Await.asserted(() -> assertThat(projectionThreads()).isEmpty());
  }

  @Test
  void anOptionsBeanCanMakeAProjectionStopAtAFailingEvent() {
    String sql = "-- projection broken\n-- events current\n-- on Shipped\nDELETE FROM missing";
    runner
        .withBean(Options.class, () -> Options.DEFAULT.withPoison(Backoff.FOREVER))
        .withBean("broken", Projection.class, () -> SqlProjection.parse(sql))
        .run(context -> {
          context
              .getBean(EventStore.class)
              .append("parcels", ExpectedRevision.ANY, List.of(new Shipped("7")));
          RunningProjection broken = context.getBean(RunningProjections.class).get("broken");

          assertThat(Await.value("the failure", broken::failure))
              .hasMessageContaining("has stopped");
          Health health =
              Objects.requireNonNull(new WorkersHealth(context.getBeanFactory()).health());
          assertThat(health.getStatus()).as("a restart would not help").isEqualTo(Status.UP);
          assertThat(health.toString()).contains("has stopped at an event");
        });
  }

  @Test
  void doesNotAutoStartDefinitionsThatTheApplicationRuns() {
    runner
        .withUserConfiguration(OwnRuns.class)
        .run(context -> {
          assertThatThrownBy(() -> context.getBean(RunningProjections.class).get("shipments"))
              .hasMessageContaining("no projection named 'shipments' is running");
          assertThatThrownBy(() -> context.getBean(RunningProcesses.class).get("shipping"))
              .hasMessageContaining("no process named 'shipping' is running");
        });
  }

  @Test
  void autoStartCanBeSwitchedOff() {
    runner
        .withPropertyValues("trimaran.events.auto-start=false")
        .run(context -> {
          assertThat(Projector.list(database)).isEmpty();
          assertThat(context.getBean(RunningProcesses.class).isRunning()).isFalse();
        });
  }

  @Test
  void aWrongSchemaFailsTheStartAndStopsTheOtherProjections() {
    Projection wrong =
        Projection.named("wrong")
            .schema("CREATE TABLE {wrong} (id NO_TYPE)")
            .on(Shipped.class, (event, db) -> {});
    runner
        .withBean("wrong", Projection.class, () -> wrong)
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("projection wrong cannot continue"));
    Await.asserted(() -> assertThat(projectionThreads()).isEmpty());
  }

  @Test
  void twoDefinitionsWithOneNameFailTheStart() {
    runner
        .withBean("again", Projection.class, () -> SHIPMENTS.version(2))
        .run(context ->
            assertThat(context)
                .getFailure()
                .hasStackTraceContaining("two beans define the projection 'shipments'"));
  }

  @Test
  void aMigrationFindsAnEmptyDatabaseEvenIfItIsLazy() {
    boolean[] empty = {false};
    runner
        .withUserConfiguration(OwnRuns.class)
        .withBean(
            "migration",
            Object.class,
            () -> empty[0] = Projector.list(database).isEmpty(),
            definition -> {
              definition.setLazyInit(true);
              definition.setAttribute(AfterMigrations.INITIALIZER, "detector");
            })
        .run(context -> assertThat(context).hasNotFailed());
    assertThat(empty[0]).isTrue();
  }

  @Test
  void closesRunningWorkersConcurrently() {
    var closing = new CountDownLatch(2);
    var runs =
        new Runs<String>(
            "handler",
            run -> {
              closing.countDown();
              Await.until("both runs to be closing", () -> closing.getCount() == 0);
            });
    runs.start(List.of("a", "b"), name -> Map.entry(name, name));
    runs.stop();
    assertThat(closing.getCount()).isZero();
  }
}
