package dev.trimaran.events.toolkit.process.schedule;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.trimaran.base.Checks;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A cron expression in a time zone. The library matches local times, and this class maps them to
 * instants, so that a change of the zone's offset neither omits nor repeats a run:
 *
 * <ul>
 *   <li>A local time that the change omits runs when the clocks go forward.
 *   <li>A local time that occurs twice runs the first time.
 *   <li>A schedule that also matches an hour earlier and later just follows the clocks.
 * </ul>
 */
public final class CronSchedule implements Schedule {

  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.SPRING53));

  private static final int FIELDS = 6;
  private static final Pattern DAYS =
      Pattern.compile("(?i)[\\d*?,/-]+|L(-\\d+|W)?|(1?\\d|2[0-8])W");
  private static final Pattern RANGE = Pattern.compile("(\\d+)-(\\d+)");

  private final String expression;
  private final ZoneId zone;
  private final ExecutionTime times;

  public CronSchedule(String expression, ZoneId zone) {
    List<String> fields = new ArrayList<>(List.of(expression.strip().split("\\s+")));
    this.expression = String.join(" ", fields);
    this.zone = Objects.requireNonNull(zone, "zone");
    if (fields.size() == FIELDS - 1) {
      fields.addFirst("0");
    }
    try {
      times = ExecutionTime.forCron(PARSER.parse(String.join(" ", fields)));
      if (fields.size() == FIELDS) {
        checkDays(fields.get(3), fields.get(5));
      }
      Checks.argument(match(LocalDate.EPOCH.atStartOfDay()).isPresent(), "it matches no date");
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          ("the cron expression \"%s\" is invalid: %s. Its fields are [second] minute hour"
                  + " day month weekday, as in \"30 2 * * MON-FRI\"")
              .formatted(expression, e.getMessage()),
          e);
    }
  }

  /** Rejects the forms on which Unix and Spring disagree, and those that the library misreads. */
  private static void checkDays(String day, String weekday) {
    Checks.argument(
        day.matches("[*?]") || weekday.matches("[*?]"),
        "it restricts both the day of the month and the day of the week; for the first"
            + " Monday of a month, write MON#1");
    Checks.argument(
        !weekday.contains("/"),
        "a step in the weekdays is ambiguous; list them, as in MON,WED,FRI");
    Checks.argument(
        DAYS.matcher(day).matches(),
        "L and W cannot be part of a list, and W cannot follow a day above 28");
    Checks.argument(
        RANGE
            .matcher(day)
            .results()
            .allMatch(
                range -> Integer.parseInt(range.group(1)) <= Integer.parseInt(range.group(2))),
        "a range of days must ascend; write two ranges, as in 28-31,1-3");
  }

  @Override
  public Optional<Instant> next(Instant after) {
    Instant from = after;
    while (true) {
      // The offset is constant from the next second until the next transition.
      Instant first = from.plusSeconds(1);
      ZoneOffset offset = zone.getRules().getOffset(first);
      LocalDateTime local = match(LocalDateTime.ofInstant(from, offset)).orElse(null);
      ZoneOffsetTransition change = zone.getRules().nextTransition(from);
      if (change != null && !change.getInstant().isAfter(first) && omitsRun(change)) {
        return Optional.of(change.getInstant());
      } else if (local == null) {
        return Optional.empty();
      }
      from = local.toInstant(offset);
      change = zone.getRules().nextTransition(first);
      if (change != null && !from.isBefore(change.getInstant())) {
        from = change.getInstant().minusSeconds(1);
      } else if (local.atZone(zone).getOffset().equals(offset) || isHourly(local)) {
        return Optional.of(from);
      }
    }
  }

  private boolean omitsRun(ZoneOffsetTransition change) {
    return match(change.getDateTimeBefore().minusSeconds(1))
        .filter(local -> local.isBefore(change.getDateTimeAfter()) && !isHourly(local))
        .isPresent();
  }

  private boolean isHourly(LocalDateTime local) {
    return Stream.of(local.minusHours(1), local.plusHours(1))
        .allMatch(other -> match(other.minusSeconds(1)).filter(other::equals).isPresent());
  }

  /** Returns the first matching local time after the given time. */
  private Optional<LocalDateTime> match(LocalDateTime after) {
    return times
        .nextExecution(after.withNano(0).atZone(ZoneOffset.UTC))
        .map(ZonedDateTime::toLocalDateTime);
  }

  @Override
  public String text() {
    return expression + " " + zone.getId();
  }
}
