package dev.trimaran.spring.job;

import static java.util.Objects.requireNonNull;

import dev.trimaran.client.api.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.ConcurrentTaskScheduler;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * A job as a scheduled task of Spring, for the actuator. Only a registrar can create such a task,
 * so this class is a scheduler that schedules nothing and returns the job's next planned time.
 */
final class JobListing extends ConcurrentTaskScheduler {
  private final NextRun next;

  private JobListing(NextRun next) {
    super(null);
    this.next = next;
  }

  /** Creates the task. Canceling it calls {@code onCancel}. */
  static ScheduledTask of(JobTiming timing, Runnable work, Runnable onCancel) {
    var registrar = new ScheduledTaskRegistrar();
    registrar.setTaskScheduler(
        new JobListing(new NextRun(timing.startingAt(Instant.now()), onCancel)));
    return requireNonNull(
        timing.rate() == null
            ? registrar.scheduleCronTask(new CronTask(work, timing.cron()))
            : registrar.scheduleFixedRateTask(
                new FixedRateTask(work, timing.rate(), timing.initialDelay())));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
    return next;
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
    return next;
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
    return next;
  }

  private static final class NextRun extends CompletableFuture<Boolean>
      implements ScheduledFuture<Boolean> {
    private final Schedule schedule;

    NextRun(Schedule schedule, Runnable onCancel) {
      this.schedule = schedule;
      var _ = whenComplete((result, failure) -> onCancel.run());
    }

    @Override
    public long getDelay(TimeUnit unit) {
      Instant now = Instant.now();
      return unit.convert(Duration.between(now, schedule.next(now).orElse(now)));
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
