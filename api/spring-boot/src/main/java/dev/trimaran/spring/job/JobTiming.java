package dev.trimaran.spring.job;

import dev.trimaran.client.api.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;

/**
 * The planned times of a job, and how long this instance waits before it takes part.
 *
 * @param rate the fixed rate, or null if the job has a {@code cron} expression
 */
record JobTiming(Schedule schedule, Duration initialDelay, @Nullable Duration rate, String cron) {

  /**
   * Returns empty for a disabled schedule, and throws an exception for a schedule without periods.
   */
  static Optional<JobTiming> of(Scheduled annotation, UnaryOperator<String> placeholders) {
    TimeUnit unit = annotation.timeUnit();
    Duration delay =
        duration(annotation.fixedDelay(), placeholders.apply(annotation.fixedDelayString()), unit);
    Duration rate =
        duration(annotation.fixedRate(), placeholders.apply(annotation.fixedRateString()), unit);
    Duration initial =
        duration(
            annotation.initialDelay(), placeholders.apply(annotation.initialDelayString()), unit);
    String cron = placeholders.apply(annotation.cron());
    Assert.isNull(
        delay,
        "a fixed delay has no periods on which instances could agree; use fixedRate or cron");
    Assert.isTrue(
        annotation.scheduler().isEmpty(),
        "a job runs on its own thread; remove the attribute scheduler");
    Assert.isTrue((rate == null) != cron.isEmpty(), "set exactly one of fixedRate and cron");
    if (cron.equals(Scheduled.CRON_DISABLED)) {
      return Optional.empty();
    }
    Schedule schedule =
        rate == null ? cron(cron, placeholders.apply(annotation.zone())) : Schedule.every(rate);
    return Optional.of(
        new JobTiming(schedule, initial == null ? Duration.ZERO : initial, rate, cron));
  }

  /** Returns the schedule without the planned times that precede the end of the initial delay. */
  Schedule startingAt(Instant now) {
    Instant earliest = now.plus(initialDelay);
    return initialDelay.isPositive()
        ? after -> schedule.next(after.isBefore(earliest) ? earliest : after)
        : schedule;
  }

  private static Schedule cron(String text, String zoneName) {
    CronExpression expression = CronExpression.parse(text);
    ZoneId zone =
        zoneName.isEmpty()
            ? ZoneId.systemDefault()
            : StringUtils.parseTimeZoneString(zoneName).toZoneId();
    return after ->
        Optional.ofNullable(expression.next(after.atZone(zone))).map(ZonedDateTime::toInstant);
  }

  private static @Nullable Duration duration(long number, String text, TimeUnit unit) {
    if (text.isEmpty()) {
      return number < 0 ? null : Duration.of(number, unit.toChronoUnit());
    }
    Assert.isTrue(number < 0, "a duration is set both as a number and as a string; remove one");
    return DurationFormatterUtils.detectAndParse(
        text, DurationFormat.Unit.fromChronoUnit(unit.toChronoUnit()));
  }
}
