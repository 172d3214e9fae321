package dev.trimaran.spring.events;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import io.grpc.ManagedChannel;
import io.grpc.inprocess.InProcessChannelBuilder;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.CompositeHealthContributor;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class EventLogHealthTest {

  private static final Duration SOON = Duration.ofMillis(200);

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(AutoConfigurations.of(EventLogHealthAutoConfiguration.class));

  private static Health of(@Nullable HealthContributor contributor) {
    return requireNonNull(((HealthIndicator) requireNonNull(contributor)).health());
  }

  @Test
  void reportsAReachableLogAsUp() {
    runner
        .withBean(MemoryEventLog.class)
        .run(context -> {
          Health health = of(context.getBean(HealthContributor.class));
          assertThat(health.getStatus()).isEqualTo(Status.UP);
          assertThat(health.getDetails()).containsEntry("events", 0L);
        });
  }

  @Test
  void reportsAnUnreachableClusterAsDown() {
    ManagedChannel nobody = InProcessChannelBuilder.forName("nobody").build();
    runner
        .withBean("away", EventLog.class, () -> RemoteEventLog.over(List.of(nobody), SOON))
        .withBean("here", EventLog.class, MemoryEventLog::new)
        .run(context -> {
          var all = (CompositeHealthContributor) context.getBean(HealthContributor.class);
          assertThat(of(all.getContributor("away")).getStatus()).isEqualTo(Status.DOWN);
          assertThat(of(all.getContributor("here")).getStatus()).isEqualTo(Status.UP);
        });
  }

  @Test
  void healthCanBeSwitchedOff() {
    runner
        .withBean(MemoryEventLog.class)
        .withPropertyValues("management.health.event-log.enabled=false")
        .run(context -> assertThat(context).doesNotHaveBean(HealthContributor.class));
  }
}
