package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.schedule.CronSchedule;
import dev.trimaran.events.toolkit.process.schedule.FixedRate;
import dev.trimaran.events.toolkit.process.schedule.JobLog;
import dev.trimaran.events.toolkit.process.schedule.Schedule;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.core.Versions;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Defines and starts a scheduled job: code that runs for each period, on one instance.
 *
 * <pre>{@code
 * store.job("invoices", call -> billing.sendInvoices(call.period(), call.idempotencyKey()))
 *     .cron("30 2 * * *", ZoneId.of("Europe/Berlin"))
 *     .start();
 * }</pre>
 *
 * <p>Each method modifies and returns this builder. See {@link JobWorker} for the guarantees.
 */
public final class JobBuilder {

  /** Without any call timeout, a run would count as hung as soon as it outlasts the lease. */
  private static final Duration DEFAULT_CALL_TIMEOUT = Duration.ofDays(364);

  private final HandlerGroup group;
  private final WorkerLog streams;
  private final JobFunction function;
  private final InstantSource clock;
  private final List<JobListener> listeners;
  private final CallOptions options =
      new CallOptions(
          WorkerLog.Kind.JOB,
          new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5), Integer.MAX_VALUE),
          DEFAULT_CALL_TIMEOUT);
  private @Nullable Schedule schedule;
  private boolean runsAllMissed;

  JobBuilder(
      HandlerGroup group,
      WorkerLog streams,
      JobFunction function,
      InstantSource clock,
      List<JobListener> listeners) {
    this.group = group;
    this.streams = streams;
    this.function = Objects.requireNonNull(function, "function");
    this.clock = clock;
    this.listeners = listeners;
  }

  /**
   * Runs the job at the multiples of a duration since 1970 in UTC, so an hourly job runs on the
   * hour.
   *
   * @param rate whole milliseconds, from 100 ms to 366 days
   */
  public JobBuilder every(Duration rate) {
    return schedule(new FixedRate(rate));
  }

  /**
   * Runs the job at the local times that a cron expression matches. If daylight saving time omits
   * such a time, the job runs when the clocks go forward. If the time occurs twice, the job runs
   * the first time. A job that runs every hour continues to do so through both changes.
   *
   * @param expression the fields minute, hour, day, month and weekday, optionally preceded by the
   *     second, in Spring's syntax. The day or the weekday must be {@code *}
   */
  public JobBuilder cron(String expression, ZoneId zone) {
    return schedule(new CronSchedule(expression, zone));
  }

  private JobBuilder schedule(Schedule only) {
    Checks.argument(
        schedule == null, streams.label() + " has two schedules: use a separate job for each");
    schedule = only;
    return this;
  }

  /** Runs every period that was missed, oldest first. By default, only the latest runs. */
  public JobBuilder allMissedPeriods() {
    runsAllMissed = true;
    return this;
  }

  /**
   * Sets the retry policy. By default, a failed run is retried indefinitely, with a delay that
   * grows from a second to five minutes. If the attempts run out, the job waits for {@link
   * JobAdmin} or for the next failover or restart.
   */
  public JobBuilder retrying(Backoff policy) {
    options.retrying(policy);
    return this;
  }

  /** See {@link HandlerBuilder#lease}. */
  public JobBuilder lease(Duration duration) {
    options.lease(duration);
    return this;
  }

  /**
   * Sets how long a run may take, at least 1 ms. By default, the limit is about a year. A slower
   * run is interrupted and counts as failed. Its retry waits until it has returned.
   */
  public JobBuilder callTimeout(Duration timeout) {
    options.callTimeout(timeout);
    return this;
  }

  /**
   * Sets how long closing waits for a run, 20 seconds by default. The run is then interrupted, and
   * the next active instance repeats it.
   */
  public JobBuilder closeTimeout(Duration timeout) {
    options.closeTimeout(timeout);
    return this;
  }

  /**
   * Starts the job in the background. A new job first runs at the next planned time.
   *
   * @throws IllegalArgumentException if there is no schedule, or the store already runs a job with
   *     this name
   * @throws EventLogException if the job's state cannot be read or created
   */
  public JobWorker start() {
    return new JobWorker(definition(), clock).start(group);
  }

  JobAdapter.Definition definition() {
    if (schedule == null) {
      throw new IllegalArgumentException(
          streams.label() + " has no schedule: call every(...) or cron(...) before start()");
    }
    List<String> types = List.of(new JobLog(streams).signalType());
    return new JobAdapter.Definition(
        streams,
        function,
        schedule,
        runsAllMissed,
        !group.events.subjectTypes().isEmpty(),
        listeners,
        options.settings(types, Versions.of(types, _ -> 1), 1));
  }
}
