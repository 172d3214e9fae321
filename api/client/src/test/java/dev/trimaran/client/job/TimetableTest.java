package dev.trimaran.client.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.api.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimetableTest {
  private final Timetable minutes = new Timetable(Schedule.every(Duration.ofMinutes(1)), at(70));

  private static Instant at(long seconds) {
    return Instant.ofEpochSecond(seconds);
  }

  @Test
  void keepsAPeriodDueUntilTheNextBegins() {
    assertThat(minutes.upcoming(at(71))).isEqualTo(at(120));
    assertThat(minutes.upcoming(at(179))).isEqualTo(at(120));
    minutes.advance(at(179));
    assertThat(minutes.upcoming(at(180))).isEqualTo(at(180));
  }

  @Test
  void skipsThePeriodsOfAPauseOrALongRun() {
    assertThat(minutes.upcoming(at(610))).isEqualTo(at(660));
    minutes.advance(at(730));
    assertThat(minutes.upcoming(at(730))).isEqualTo(at(780));
  }

  @Test
  void followsAClockThatIsSetBack() {
    minutes.advance(at(1_000_000));
    assertThat(minutes.upcoming(at(130))).isEqualTo(at(180));
  }

  @Test
  void hasNoUpcomingPeriodAfterTheLastScheduledTime() {
    var once = new Timetable(after -> Optional.of(at(5)).filter(after::isBefore), at(0));
    assertThat(once.upcoming(at(6))).isEqualTo(at(5));
    once.advance(at(6));
    assertThat(once.upcoming(at(7))).isEqualTo(Instant.MAX);
  }

  @Test
  void rejectsSchedulesWithoutPeriods() {
    assertThatThrownBy(() -> new Timetable(after -> Optional.of(after.plusSeconds(5)), at(0)))
        .hasMessageContaining("fixed delay");
    assertThatThrownBy(() -> new Timetable(Optional::of, at(0)))
        .hasMessageContaining("as the next time");
    assertThatThrownBy(() -> new Timetable(after -> Optional.empty(), at(0)))
        .hasMessageContaining("no planned time");
    for (Duration period :
        List.of(Duration.ZERO, Duration.ofNanos(1_500_000), Duration.ofDays(367))) {
      assertThatThrownBy(() -> Schedule.every(period)).hasMessageContaining("not supported");
    }
  }
}
