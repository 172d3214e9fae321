package dev.trimaran.events.toolkit.worker;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.worker.core.Remaining;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Moves a test's clock from deadline to deadline, and lets the workers of a log finish at each.
 *
 * <p>Only an event or a deadline gives a worker work. All workers are therefore at rest once each
 * has handled the log up to the same end and has no deadline due, and the log still ends there.
 */
public final class TimeLapse {

  /** How long a worker may fail, so that its first automatic retries get a chance. */
  private static final Duration FAILURE_TIMEOUT = Duration.ofSeconds(3);

  /** How long the workers may take at one point in time. */
  private static final Duration REST_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final EventLog log;
  private final ManualClock clock;

  public TimeLapse(EventLog log, ManualClock clock) {
    this.log = log;
    this.clock = clock;
  }

  public void pass(Duration time) throws InterruptedException {
    Checks.argument(!time.isNegative(), "the time to pass must not be negative, but is " + time);
    log.checkCanAwait(Long.MAX_VALUE);
    Instant end = clock.instant().plus(time);
    long dueUs = awaitRest();
    while (clock.instant().isBefore(end)) {
      long last = lastEvents().last();
      Instant previous = clock.instant();
      Instant next =
          dueUs < WorkerClock.micros(end) ? Instant.EPOCH.plus(dueUs, ChronoUnit.MICROS) : end;
      clock.advance(Duration.between(clock.instant(), next));
      dueUs = awaitRest();
      checkTimestamps(last, previous.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  private Page lastEvents() {
    return log.read(Read.matching(EventQuery.ALL).upToDate().backwards().atMost(1));
  }

  /** A deadline counts from the timestamp of an event. A write may have begun before the step. */
  private void checkTimestamps(long after, Instant previous) {
    for (RecordedEvent event : lastEvents().events()) {
      if (event.position() > after
          && (event.created().isBefore(previous) || event.created().isAfter(clock.instant()))) {
        throw new IllegalStateException(
            "the log has stamped an event with "
                + event.created()
                + ", but the clock is at "
                + clock.instant()
                + ": pass the clock to the MemoryEventLog or PostgresEventLog, or use clock.stamping(log)");
      }
    }
  }

  /** Returns when the next deadline is due. */
  private long awaitRest() throws InterruptedException {
    long deadline = System.nanoTime() + REST_TIMEOUT.toNanos();
    long dueUs;
    long last;
    do {
      last = lastEvents().last();
      dueUs = Settings.NEVER;
      for (List<RunningWorker> instances : workers()) {
        dueUs = Math.min(dueUs, awaitRest(instances, last, deadline));
      }
    } while (last != lastEvents().last());
    return dueUs;
  }

  /**
   * Returns the instances of each worker. An instance that has failed to start is closed without a
   * failure.
   */
  private Collection<List<RunningWorker>> workers() {
    return RunningWorker.of(log).stream()
        .filter(each -> !each.runner().isClosed() || each.failure().isPresent())
        .collect(
            Collectors.groupingBy(
                each -> each.runner().worker().adapter().label(),
                TreeMap::new,
                Collectors.toList()))
        .values();
  }

  private long awaitRest(List<RunningWorker> instances, long last, long deadline)
      throws InterruptedException {
    long nowUs = WorkerClock.micros(clock.instant());
    Predicate<WorkerCore> isAtRest =
        core ->
            core.isWorking()
                && core.handledBefore() > last
                && !core.isBusy()
                && core.backlogs().isEmpty()
                && nextDueUs(core, nowUs) > nowUs;
    long healthyNanos = System.nanoTime();
    while (true) {
      RunningWorker active =
          instances.stream()
              .filter(each -> each.runner().worker().query(WorkerCore::isWorking))
              .findFirst()
              .orElse(instances.getFirst());
      Worker worker = active.runner().worker();
      checkClock(worker);
      if (System.nanoTime() - deadline > 0) {
        throw failure(
            worker,
            worker.query(WorkerCore::isWorking)
                ? "is still busy after "
                    + REST_TIMEOUT.toSeconds()
                    + " s: check for a blocked call, or an endless chain of events"
                : "is active in another application: stop that application, or call TestEvents.reset()",
            null);
      }
      boolean rests = worker.query(isAtRest::test);
      if (!rests) {
        active.runner().accept(new WorkerInput.Wake());
        rests = active.runner().await(isAtRest, POLL_INTERVAL);
      }
      Throwable failure = active.failure().orElse(null);
      if (rests && failure == null) {
        return worker.query(core -> nextDueUs(core, nowUs));
      } else if (failure == null) {
        healthyNanos = System.nanoTime();
      } else if (System.nanoTime() - healthyNanos > FAILURE_TIMEOUT.toNanos()) {
        throw failure(worker, "is stuck: " + failure.getMessage(), failure);
      } else {
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }

  private static long nextDueUs(WorkerCore core, long nowUs) {
    return core.remaining(nowUs).map(Remaining::dueUs).orElse(nowUs);
  }

  private void checkClock(Worker worker) {
    if (worker.adapter().settings().mode() == Settings.Mode.SERIAL
        && !worker.clock().wall().instant().equals(clock.instant())) {
      throw failure(worker, "uses another clock: start it on store.withClock(clock)", null);
    }
  }

  private IllegalStateException failure(Worker worker, String problem, @Nullable Throwable cause) {
    return new IllegalStateException(
        "the clock has stopped at "
            + clock.instant()
            + ", because "
            + worker.adapter().label()
            + " "
            + problem,
        cause);
  }
}
