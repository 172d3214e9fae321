package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.process.schedule.CronSchedule;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.support.CronExpression;

/** An expression means the same for a job as for Spring's {@code Scheduled}. */
class CronSyntaxTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 0 2 * * *",
        "*/10 * * * * *",
        "0 0 8-10 * * *",
        "0 0 6,19 * * *",
        "0 0/30 8-10 * * *",
        "0 0 9-17 * * MON-FRI",
        "0 0 0 25 12 ?",
        "0 0 0 L * *",
        "0 0 0 L-3 * *",
        "0 0 0 1W * *",
        "0 0 0 LW * *",
        "0 0 0 * * 5L",
        "0 0 0 * * THUL",
        "0 0 0 ? * 5#2",
        "0 0 0 ? * MON#1",
        "0 0 0 * * 0",
        "0 0 0 * * 7",
        "0 0 0 * * 1",
        "0 0 0 * * 0-2",
        "0 0 0 * * 5-7",
        "0 0 0 * * SAT,SUN",
        "0 0 0 * * SAT-SUN",
        "0 0 0 * * SUN-THU",
        "0 0 0 * * mon",
        "0 0 0 31 * *",
        "0 0 0 29 2 *",
        "0 0 0 */5 * *",
        "0 0 0 1 */3 *",
        "0 0 0 1 JAN,JUL *",
        "0 5/20 */7 * * *",
        "0 10-50/15 * * * *",
        "0 0 0 15W * *",
        "@yearly",
        "@monthly",
        "@weekly",
        "@daily",
        "@midnight",
        "@hourly"
      })
  void hasSpringsTimes(String expression) {
    var spring = CronExpression.parse(expression);
    var own = new CronSchedule(expression, ZoneOffset.UTC);
    ZonedDateTime time = ZonedDateTime.parse("2027-01-09T19:31:07Z");
    for (int i = 0; i < 40; i++) {
      Instant after = time.toInstant();
      time = Objects.requireNonNull(spring.next(time));
      assertThat(own.next(after)).as("after %s", after).hasValue(time.toInstant());
    }
  }
}
