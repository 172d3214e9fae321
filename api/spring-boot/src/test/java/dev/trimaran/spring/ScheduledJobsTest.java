package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.process.JobCall;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.spring.events.ScheduledJob;
import dev.trimaran.spring.events.ScheduledJobs;
import dev.trimaran.spring.events.TestEvents;
import dev.trimaran.testsupport.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.scheduling.annotation.Scheduled;

class ScheduledJobsTest {

  record Billed() {}

  static class Billing {
    final List<Instant> periods = new CopyOnWriteArrayList<>();
    volatile boolean fails;

    @ScheduledJob(value = "billing", cron = "${billing.cron:30 2 * * *}", zone = "Europe/Berlin")
    void bill(JobCall call) {
      periods.add(call.period());
      if (fails) {
        throw new IllegalStateException("the bank is closed");
      }
    }

    @ScheduledJob(value = "cleanup", fixedRate = "12h", allMissedPeriods = true, callTimeout = "1m")
    void cleanUp() {}
  }

  private final ApplicationContextRunner runner =
      Applications.runner()
          .withPropertyValues("trimaran.events.in-memory=true")
          .withBean(JsonEvents.class, () -> JsonEvents.of(Billed.class))
          .withBean(ManualClock.class, () -> new ManualClock(Instant.parse("2027-01-01T00:00:00Z")))
          .withBean(MeterRegistry.class, SimpleMeterRegistry::new);

  @Test
  void runsAnnotatedMethodsAndReportsThem() {
    runner
        .withBean(Billing.class)
        .run(context -> {
          Billing billing = context.getBean(Billing.class);
          MeterRegistry meters = context.getBean(MeterRegistry.class);
          context.getBean(TestEvents.class).passTime(Duration.ofDays(2));

          assertThat(billing.periods).hasToString("[2027-01-01T01:30:00Z, 2027-01-02T01:30:00Z]");
          Await.asserted(() -> {
            assertThat(meters.get("trimaran.job.runs").tag("name", "cleanup").counter().count())
                .isEqualTo(4);
            assertThat(gauge(meters, "last.success"))
                .isEqualTo(billing.periods.getLast().getEpochSecond());
            assertThat(gauge(meters, "next.run") - gauge(meters, "last.success")).isEqualTo(86_400);
          });

          billing.fails = true;
          assertThatThrownBy(() -> context.getBean(TestEvents.class).passTime(Duration.ofDays(2)))
              .hasMessageContaining("the bank is closed");
          Await.asserted(() -> {
            assertThat(gauge(meters, "stuck")).isEqualTo(1);
            var health =
                context.getBean("eventWorkersHealthIndicator", HealthIndicator.class).health();
            assertThat(health)
                .asString()
                .startsWith("UP")
                .contains(
                    "outcome=stuck",
                    "lastRun=2027-01-03T01:30:00Z",
                    "nextRun=2027-01-04T01:30:00Z",
                    "the bank is closed");
          });
          assertThat(meters.get("trimaran.job.failures").tag("name", "billing").counter().count())
              .isPositive();
        });
  }

  private static double gauge(MeterRegistry meters, String name) {
    return meters.get("trimaran.job." + name).tag("name", "billing").gauge().value();
  }

  @Test
  void omitsADisabledJob() {
    runner
        .withBean(Billing.class)
        .withPropertyValues("billing.cron=-")
        .run(context ->
            assertThatThrownBy(() -> context.getBean(ScheduledJobs.class).get("billing"))
                .hasMessageContaining("only [cleanup]"));
  }

  static class NoZone {
    @ScheduledJob(value = "a", cron = "0 2 * * *")
    void run() {}
  }

  static class WrongZone {
    @ScheduledJob(value = "a", cron = "0 2 * * *", zone = "Berlin")
    void run() {}
  }

  static class NoSchedule {
    @ScheduledJob("a")
    void run() {}
  }

  static class WrongParameter {
    @ScheduledJob(value = "a", fixedRate = "1h")
    void run(Instant period) {}
  }

  static class AlsoScheduled {
    @Scheduled(fixedRate = 1_000)
    @ScheduledJob(value = "a", fixedRate = "1h")
    void run() {}
  }

  @Test
  void failsTheStartForAMistake() {
    Map.of(
            NoZone.class,
            "add zone",
            WrongZone.class,
            "Berlin",
            NoSchedule.class,
            "exactly one of",
            WrongParameter.class,
            "JobCall",
            AlsoScheduled.class,
            "remove @Scheduled")
        .forEach((bean, advice) ->
            runner
                .withBean(bean)
                .run(context ->
                    assertThat(context)
                        .getFailure()
                        .cause()
                        .hasMessageContainingAll(
                            "@ScheduledJob", bean.getSimpleName() + ".run", advice)));
  }
}
