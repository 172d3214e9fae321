package dev.trimaran.events.toolkit.process.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.Checks;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a job has done, and what it has yet to do. This record is stored; see the module's {@code
 * FORMATS.md}. It reads no clock.
 *
 * <ol>
 *   <li>A run is stored before it begins, and no other run begins until it has finished or is
 *       skipped. A failed or killed run is therefore repeated with the same period and key.
 *   <li>Of the periods that are due, the latest runs, or each in turn if {@code runsAllMissed}.
 *   <li>A new schedule applies from the time when its instance took over. The periods that the old
 *       schedule had missed until then still run.
 * </ol>
 *
 * @param schedule see {@link Schedule#text}
 * @param through no period up to this time will begin
 * @param replacedAt when another schedule took over, while periods of this schedule remain
 * @param skipped the periods after {@code through} that an operator has skipped
 * @param request the key of a run that an operator has requested, and that has not begun
 * @param run the latest run
 * @param lastSuccess when the latest successful run finished
 */
public record JobState(
    String schedule,
    boolean runsAllMissed,
    Instant through,
    @Nullable Instant replacedAt,
    List<Instant> skipped,
    @Nullable UUID request,
    @Nullable Run run,
    @Nullable Instant lastSuccess) {

  /** Clocks that differ by less than this count as equal. */
  public static final Duration MAX_SKEW = Duration.ofMinutes(1);

  /** One period's run, or a requested run. It is unfinished while {@code finished} is null. */
  public record Run(
      Instant period, UUID key, Instant started, @Nullable Instant finished, boolean wasSkipped) {}

  /** Returns the state of a new job, which has missed nothing. */
  public static JobState first(Schedule schedule, boolean runsAllMissed, Instant now) {
    return new JobState(schedule.text(), runsAllMissed, now, null, List.of(), null, null, null);
  }

  public @Nullable Run unfinished() {
    return run != null && run.finished == null ? run : null;
  }

  /** Continues with the definition of the active instance (rule 3). */
  public JobState adopt(Schedule own, boolean all, Instant now) {
    if (own.text().equals(schedule)) {
      return with(schedule, all, through, null);
    }
    Instant replaced = Objects.requireNonNullElse(replacedAt, now);
    JobState old = with(schedule, all, through, replaced);
    return old.due(now).isPresent()
        ? old
        : with(own.text(), all, Collections.max(List.of(through, replaced)), null);
  }

  /**
   * Undoes the effect of a clock that was far ahead, which would otherwise block the job until that
   * time. This instance's clock and the log's must agree on that.
   *
   * @param storedAt when this state was stored, by the log's clock
   */
  public JobState rewind(Instant now, Instant storedAt) {
    Instant earliest = through.minus(MAX_SKEW);
    return earliest.isAfter(now) && earliest.isAfter(storedAt)
        ? with(schedule, runsAllMissed, storedAt, replacedAt)
        : this;
  }

  /** Begins the next run, if one is due (rules 1 and 2). */
  public JobState begin(String job, Instant now) {
    if (unfinished() != null) {
      return this;
    }
    if (request != null) {
      return withRequest(null).with(skipped, new Run(now, request, now, null, false));
    }
    Instant period = due(now).orElse(null);
    if (period == null) {
      return this;
    }
    boolean skips = skipped.contains(period);
    UUID key = UUID.nameUUIDFromBytes(("job " + job + " " + period).getBytes(UTF_8));
    return with(schedule, runsAllMissed, period, replacedAt)
        .with(
            skipped.stream().filter(period::isBefore).toList(),
            new Run(period, key, now, skips ? now : null, skips));
  }

  private Optional<Instant> due(Instant now) {
    Instant until = replacedAt != null && replacedAt.isBefore(now) ? replacedAt : now;
    Schedule times = Schedule.parse(schedule);
    Optional<Instant> first = times.next(through).filter(period -> !period.isAfter(until));
    return runsAllMissed ? first : first.flatMap(_ -> times.latest(through, until));
  }

  /** Records a success, even if an operator has skipped the run meanwhile. */
  public JobState succeed(Run ended, Instant now) {
    Run last =
        run != null && run.key.equals(ended.key)
            ? new Run(run.period, run.key, run.started, now, false)
            : run;
    return new JobState(schedule, runsAllMissed, through, replacedAt, skipped, request, last, now);
  }

  /** Requests a run. A request that has not begun yet absorbs it. */
  public JobState request(UUID key) {
    return request == null ? withRequest(key) : this;
  }

  /**
   * Skips the unfinished run, or a period that has not begun.
   *
   * @throws IllegalArgumentException if the job has no such period
   */
  public JobState skip(Instant period, Instant now) {
    Run open = unfinished();
    if (open != null && open.period.equals(period)) {
      return with(skipped, new Run(period, open.key, open.started, now, true));
    }
    Checks.argument(
        period.isAfter(through)
            && Schedule.parse(schedule)
                .next(period.minusNanos(1))
                .filter(period::equals)
                .isPresent(),
        ("%s is neither the period of an unfinished run nor a planned time of '%s' that has"
                + " yet to run; the next is %s")
            .formatted(period, schedule, nextRun().map(Instant::toString).orElse("none")));
    return skipped.contains(period)
        ? this
        : with(Stream.concat(skipped.stream(), Stream.of(period)).toList(), run);
  }

  /** Returns the first period that has neither begun nor been skipped. */
  public Optional<Instant> nextRun() {
    Schedule times = Schedule.parse(schedule);
    Optional<Instant> next = times.next(through);
    while (next.filter(skipped::contains).isPresent()) {
      next = next.flatMap(times::next);
    }
    return next;
  }

  /** Returns when {@link #begin} has work. */
  public Optional<Instant> nextWork(Instant now) {
    return request != null || unfinished() != null
        ? Optional.of(now)
        : Schedule.parse(schedule).next(through);
  }

  private JobState with(String text, boolean all, Instant passed, @Nullable Instant replaced) {
    return new JobState(text, all, passed, replaced, skipped, request, run, lastSuccess);
  }

  private JobState with(List<Instant> omitted, @Nullable Run latest) {
    return new JobState(
        schedule, runsAllMissed, through, replacedAt, omitted, request, latest, lastSuccess);
  }

  private JobState withRequest(@Nullable UUID key) {
    return new JobState(
        schedule, runsAllMissed, through, replacedAt, skipped, key, run, lastSuccess);
  }
}
