package dev.trimaran.client.job;

import dev.trimaran.client.api.Job;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.api.Schedule;
import dev.trimaran.client.session.Worker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Waits for a period, claims it and runs the task. A failed claim is repeated while the period
 * lasts.
 */
final class JobLoop implements Worker.Step {
  private static final Logger LOG = LoggerFactory.getLogger(JobLoop.class);

  /** Sleeps use the monotonic clock, so a long sleep would miss a change of the wall clock. */
  private static final Duration MAX_SLEEP = Duration.ofSeconds(1);

  private final Claims claims;
  private final Timetable timetable;
  private final Job.Task task;
  private final InstantSource clock;
  private boolean wasBlocked;

  JobLoop(Claims claims, Schedule schedule, Job.Task task, InstantSource clock) {
    this.claims = claims;
    this.timetable = new Timetable(schedule, clock.instant());
    this.task = task;
    this.clock = clock;
  }

  @Override
  public void run(Worker worker) throws InterruptedException {
    Instant now = clock.instant();
    Instant period = timetable.upcoming(now);
    if (period.isAfter(now)) {
      worker.pause(period.isAfter(now.plus(MAX_SLEEP)) ? MAX_SLEEP : Duration.between(now, period));
      return;
    }
    Claims.Last last = claims.prepare();
    Optional<String> problem = claims.problem(last, clock.instant());
    if (problem.isPresent() && !wasBlocked) {
      LOG.error("{}", problem.get());
    }
    wasBlocked = problem.isPresent();
    if (timetable.hasEnded(period, clock.instant())) {
      return;
    }
    Optional<LockHandle> claimed = claims.claim(last, period, timetable.next(period));
    worker.recovered();
    if (claimed.isPresent()) {
      try (LockHandle lock = claimed.get()) {
        if (timetable.hasEnded(period, clock.instant()) || !lock.isHeld()) {
          LOG.warn(
              "Skipping the period {} of {}, because its claim took too long", period, lock.key());
        } else {
          worker.runHolding(lock, held -> task.run(period, held));
        }
      }
    }
    timetable.advance(clock.instant());
  }
}
