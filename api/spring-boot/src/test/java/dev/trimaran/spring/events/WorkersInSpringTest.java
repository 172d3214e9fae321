package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.spring.health.Boot4Indicator;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

class WorkersInSpringTest {
  record Rung(int times) {}

  private final CompletableFuture<Boolean> answered = new CompletableFuture<>();
  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  EventStoreAutoConfiguration.class,
                  EventMetricsAutoConfiguration.class,
                  WorkersHealthAutoConfiguration.class))
          .withPropertyValues("trimaran.events.in-memory=true")
          .withBean(SimpleMeterRegistry.class)
          .withBean(JsonEvents.class, () -> JsonEvents.of(Rung.class));

  static class Porter {
    @EventHandler(value = "porter", callTimeout = "${porter.timeout}")
    void open(Rung rung) throws InterruptedException {
      new CountDownLatch(1).await();
    }
  }

  private static Health health(ApplicationContext context) {
    return Objects.requireNonNull(
        context.getBean("eventWorkersHealthIndicator", Boot4Indicator.class).health());
  }

  private static double processGauge(ApplicationContext context, String name) {
    return context.getBean(MeterRegistry.class).get("trimaran.process." + name).gauge().value();
  }

  private static void ring(ApplicationContext context) {
    context.getBean(EventStore.class).append("door", ExpectedRevision.ANY, List.of(new Rung(1)));
  }

  private static List<Thread> keepAliveThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("trimaran-keep-alive") && !thread.isDaemon())
        .toList();
  }

  @Test
  void healthAndMetricsReportAWorkerThatHangsOrHasStopped() {
    Decider<Input<Rung>, Integer, Action> waiting =
        Decider.of(
            0,
            (input, state) -> {
              answered.join();
              return List.of();
            },
            (state, action) -> state);
    runner
        .withBean(
            ProcessDefinition.class,
            () ->
                ProcessDefinition.of("visit", waiting)
                    .follows(Rung.class, rung -> "front")
                    .lease(Duration.ofMillis(300)))
        .run(context -> {
          var hung =
              context
                  .getBean(MeterRegistry.class)
                  .find("trimaran.process.hung")
                  .tag("key", "front");
          ring(context);
          Await.asserted(
              () -> assertThat(health(context).toString()).contains("DOWN", "the call for front"));
          Await.until(
              "the age is measured",
              () -> hung.gauges().stream().anyMatch(gauge -> gauge.value() > 0));
          ring(context);
          Await.until("both events wait", () -> processGauge(context, "behind") == 2);
          assertThat(processGauge(context, "lag")).isPositive();
          assertThat(processGauge(context, "overdue")).isZero();
          Await.asserted(() ->
              assertThat(health(context).toString()).contains("lag={process visit={events=2,"));
          answered.complete(true);
          Await.until("nothing waits", () -> processGauge(context, "lag") == 0);
          Await.until(
              "the hang ends",
              () -> hung.gauges().isEmpty() && health(context).toString().startsWith("UP"));
          WorkerAdmin.processes(context.getBean(EventLog.class)).delete("visit");
          Await.asserted(
              () -> assertThat(health(context).toString()).contains("DOWN", "has stopped"));
          Await.until("the lag is unknown", () -> Double.isNaN(processGauge(context, "lag")));
        });
  }

  @Test
  void aHandlerKeepsTheJvmAliveAndItsTimeoutLeavesHealthUp() {
    List<Thread> before = keepAliveThreads();
    runner.run(context -> assertThat(keepAliveThreads()).isSubsetOf(before));
    runner
        .withBean(Porter.class)
        .withPropertyValues("porter.timeout=20ms")
        .run(context -> {
          assertThat(keepAliveThreads()).anyMatch(thread -> !before.contains(thread));
          ring(context);
          Await.asserted(
              () -> assertThat(health(context).toString()).contains("UP", "call timeout of 20 ms"));
        });
    Await.asserted(() -> assertThat(keepAliveThreads()).isSubsetOf(before));
  }

  @Test
  void allSnapshotsBeansTakeEffect() {
    record Other(int times) {}
    runner
        .withBean(
            "first", Snapshots.class, () -> Snapshots.of(Rung.class, SnapshotPolicy.everyEvents(9)))
        .withBean(
            "second",
            Snapshots.class,
            () -> Snapshots.of(Other.class, SnapshotPolicy.everyEvents(9)))
        .run(context -> {
          ring(context);
          for (Object initial : List.of(new Rung(0), new Other(0))) {
            assertThat(
                    context
                        .getBean(EventStore.class)
                        .snapshot(
                            "door",
                            Decider.of(
                                initial, (command, state) -> List.of(), (state, event) -> state)))
                .isTrue();
          }
        });
  }
}
