package dev.trimaran.events.toolkit.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.memory.ManualClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WorkerClockTest {
  @Test
  void aClockForDeadlinesDoesNotAdvanceLeasesAndTimeouts() {
    var manual = new ManualClock(Instant.EPOCH);
    WorkerClock clock = WorkerClock.following(new WorkerClock.ForDeadlines(manual), () -> true);
    Duration jump = Duration.ofDays(365);

    manual.advance(jump);

    assertThat(clock.wall().instant()).isEqualTo(Instant.EPOCH.plus(jump));
    assertThat(clock.nowMs()).isLessThan(jump.toMillis());
  }
}
