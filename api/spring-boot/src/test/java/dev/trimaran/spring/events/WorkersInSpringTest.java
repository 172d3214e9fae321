package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerBuilder;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;

class WorkersInSpringTest {
  record Rung(int times) {}

  @AutoClose private final LoggedMessages logged = new LoggedMessages();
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
        context.getBean("eventWorkersHealthIndicator", WorkersHealth.class).health());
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

  static class BrokenBell {
    @Bean
    HandlerBuilder bell(EventStore store) {
      return store
          .handler("bell")
          .retrying(new Backoff(Duration.ofHours(1), Duration.ofHours(1), 1))
          .on(
              Rung.class,
              (rung, call) -> {
                throw new IllegalStateException("broken");
              });
    }
  }

  @Test
  @Tag("slow")
  void aPausedHandlerShowsInADetailAMeterAndTheLogUntilItsInputsAreSkipped() {
    runner
        .withUserConfiguration(BrokenBell.class)
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          for (int door = 0; door < Settings.MAX_STUCK; door++) {
            store.append("door-" + door, ExpectedRevision.ANY, List.of(new Rung(1)));
          }
          var paused = context.getBean(MeterRegistry.class).find("trimaran.handler.paused");
          Await.asserted(() -> assertThat(health(context).toString()).contains("UP", "is paused"));
          Await.until(
              "the meter is 1", () -> paused.gauges().stream().anyMatch(g -> g.value() == 1));
          Await.asserted(() -> assertThat(logged.containing("handler bell is paused")).hasSize(1));

          assertThat(WorkerAdmin.handlers(store.log()).skipAll("bell")).hasSize(Settings.MAX_STUCK);
          Await.until(
              "the meter is 0", () -> paused.gauges().stream().allMatch(g -> g.value() == 0));
          Await.asserted(() -> assertThat(health(context).toString()).contains("bell=running"));
        });
  }

  @Test
  void handlersAndProcessesRunOnlyWhileAClientDoes() {
    List<SmartLifecycle> workers = new ArrayList<>();
    List<Boolean> wereRunning = new ArrayList<>();
    var isOpen = new AtomicBoolean();
    var client =
        new SmartLifecycle() {
          @Override
          public void start() {
            isOpen.set(true);
          }

          @Override
          public void stop() {
            workers.forEach(worker -> wereRunning.add(worker.isRunning()));
            isOpen.set(false);
          }

          @Override
          public boolean isRunning() {
            return isOpen.get();
          }

          /** The phase of Spring's executors. Spring Data Redis has phase 0. */
          @Override
          public int getPhase() {
            return Integer.MAX_VALUE / 2;
          }
        };
    runner
        .withBean("client", SmartLifecycle.class, () -> client)
        .run(context -> {
          workers.add(context.getBean(RunningHandlers.class));
          workers.add(context.getBean(RunningProcesses.class));
        });
    assertThat(wereRunning).containsExactly(false, false);
  }
}
