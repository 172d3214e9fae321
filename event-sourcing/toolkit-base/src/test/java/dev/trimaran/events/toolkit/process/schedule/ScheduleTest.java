package dev.trimaran.events.toolkit.process.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {

  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  /** Returns the local times and offsets of the next periods. */
  private static List<String> periods(String cron, ZoneId zone, String after, int count) {
    Schedule schedule = Schedule.parse(new CronSchedule(cron, zone).text());
    return Stream.iterate(Instant.parse(after), time -> schedule.next(time).orElseThrow())
        .skip(1)
        .limit(count)
        .map(time -> time.atZone(zone).toOffsetDateTime().toString().substring("2027-".length()))
        .toList();
  }

  @Test
  void runsAnOmittedTimeWhenTheClocksGoForward() {
    assertThat(periods("30 2 * * *", BERLIN, "2027-03-27T00:00:00Z", 3))
        .containsExactly("03-27T02:30+01:00", "03-28T03:00+02:00", "03-29T02:30+02:00");
    assertThat(periods("0 2,3 * * *", BERLIN, "2027-03-28T00:00:00Z", 2))
        .containsExactly("03-28T03:00+02:00", "03-29T02:00+02:00");
    assertThat(periods("@daily", ZoneId.of("America/Santiago"), "2027-09-04T12:00:00Z", 2))
        .containsExactly("09-05T01:00-03:00", "09-06T00:00-03:00");
  }

  @Test
  void runsARepeatedTimeOnce() {
    assertThat(periods("30 2 * * *", BERLIN, "2027-10-30T00:00:00Z", 3))
        .containsExactly("10-30T02:30+02:00", "10-31T02:30+02:00", "11-01T02:30+01:00");
    assertThat(periods("30 2 * * *", BERLIN, "2027-10-31T01:10:00Z", 1))
        .containsExactly("11-01T02:30+01:00");
  }

  @Test
  void keepsAnHourlyScheduleHourly() {
    assertThat(periods("30 * * * *", BERLIN, "2027-03-28T00:00:00Z", 2))
        .containsExactly("03-28T01:30+01:00", "03-28T03:30+02:00");
    assertThat(periods("0 * * * *", BERLIN, "2027-10-30T23:30:00Z", 3))
        .containsExactly("10-31T02:00+02:00", "10-31T02:00+01:00", "10-31T03:00+01:00");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"30 2 * * *", "*/20 * * * *", "0 0 2 * * SUN", "59 59 1 * * *", "0 3 L * *"})
  void hasTheSamePeriodsFromEveryStart(String cron) {
    var schedule = new CronSchedule(cron, BERLIN);
    for (String change : List.of("2027-03-28T01:00:00Z", "2027-10-31T01:00:00Z")) {
      Instant first = Instant.parse(change).minus(Duration.ofHours(2));
      Instant next = schedule.next(first).orElseThrow();
      for (long ms = -7_200_000;
          ms < 7_200_000;
          ms += Math.abs(ms + 1_000) <= 3_000 ? 250 : ms < 0 ? -ms / 2 : ms) {
        Instant now = Instant.parse(change).plusMillis(ms);
        while (!next.isAfter(now)) {
          next = schedule.next(next).orElseThrow();
        }
        assertThat(schedule.next(now)).as("after %s", now).hasValue(next);
      }
    }
  }

  @Test
  void findsTheLatestOfMillionsOfPeriods() {
    Instant now = Instant.parse("2027-06-01T12:00:30.5Z");
    Instant longAgo = now.minus(Duration.ofDays(3_000));
    assertThat(new CronSchedule("* * * * * *", BERLIN).latest(longAgo, now))
        .hasValue(Instant.parse("2027-06-01T12:00:30Z"));
    assertThat(new CronSchedule("0 0 29 2 *", BERLIN).latest(longAgo, now))
        .hasValue(Instant.parse("2024-02-28T23:00:00Z"));
    assertThat(new FixedRate(Duration.ofHours(1)).latest(now.minusSeconds(10), now)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nightly",
        "0 25 * * *",
        "0 0 30 2 *",
        "0 9 1-7 * MON",
        "0 0 2 * * ? 2030",
        "* * * *",
        "*/0 * * * *",
        "0 0 15,L * *",
        "0 0 31W * *",
        "0 0 28-3 * *",
        "0 0 * * */2"
      })
  void rejectsAnInvalidOrAmbiguousExpression(String cron) {
    assertThatThrownBy(() -> new CronSchedule(cron, BERLIN))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll('"' + cron + '"', "minute hour");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT-1M", "PT0.05S", "PT1.0000001S", "P367D"})
  void rejectsAnInvalidRate(Duration rate) {
    assertThatThrownBy(() -> new FixedRate(rate)).hasMessageContaining("from 100 ms to 366 days");
  }
}
