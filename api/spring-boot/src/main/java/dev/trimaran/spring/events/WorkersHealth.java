package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.JobStatus;
import dev.trimaran.events.toolkit.process.JobWorker;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Is down if a worker has stopped or hangs, or if a projection waits for the rebuild that a start
 * can perform. Anything else, such as a failed event, a superseded projection or an outage, appears
 * only in the details, because restarting the application would not help.
 */
final class WorkersHealth extends AbstractHealthIndicator {
  private final ConfigurableListableBeanFactory beans;
  private final BackgroundDetails lagDetails = new BackgroundDetails();
  private final BackgroundDetails jobDetails = new BackgroundDetails();

  WorkersHealth(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    Map<String, Optional<? extends Throwable>> failures = new LinkedHashMap<>();
    Map<String, Supplier<Object>> lags = new LinkedHashMap<>();
    for (HandlerWorker worker :
        all(beans.getBean(RunningHandlers.class).all(), HandlerWorker.class).values()) {
      failures.put("handler " + worker.name(), worker.failure());
      lags.put("handler " + worker.name(), describe(worker::lag));
    }
    all(beans.getBean(RunningProjections.class).all(), RunningProjection.class)
        .forEach((name, worker) -> {
          failures.put("projection " + name, worker.failure());
          lags.put("projection " + name, describe(worker::lag));
        });
    for (ProcessWorker<?, ?> worker :
        all(beans.getBean(RunningProcesses.class).all(), ProcessWorker.class).values()) {
      failures.put("process " + worker.name(), worker.failure());
      lags.put("process " + worker.name(), describe(worker::lag));
    }
    Map<String, Supplier<Object>> jobs = new LinkedHashMap<>();
    for (JobWorker worker :
        all(beans.getBean(ScheduledJobs.class).all(), JobWorker.class).values()) {
      failures.put("job " + worker.name(), worker.failure());
      lags.put("job " + worker.name(), describe(worker::lag));
      jobs.put(worker.name(), () -> describe(worker.status()));
    }
    failures.forEach((worker, failure) ->
        health.withDetail(worker, failure.map(Throwable::toString).orElse("running")));
    if (!lags.isEmpty()) {
      health.withDetail("lag", lagDetails.of(lags));
    }
    if (!jobs.isEmpty()) {
      health.withDetail("jobs", jobDetails.of(jobs));
    }
    boolean isDown =
        failures.values().stream().flatMap(Optional::stream).anyMatch(WorkersHealth::needsRestart);
    health.status(isDown ? Status.DOWN : Status.UP);
  }

  private static Supplier<Object> describe(Supplier<Optional<Lag>> lag) {
    return () -> lag.get().map(WorkersHealth::describe).orElse(BackgroundDetails.UNKNOWN);
  }

  private static Object describe(Lag lag) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("events", lag.events());
    details.put("overdueDeadlines", lag.overdueDeadlines());
    details.put("seconds", lag.age().toSeconds());
    details.put("estimated", lag.estimated());
    details.put("measured", Instant.now().toString());
    return details;
  }

  private static Object describe(JobStatus job) {
    Map<String, String> details = new LinkedHashMap<>();
    details.put("schedule", job.schedule());
    job.nextRun().ifPresent(next -> details.put("nextRun", next.toString()));
    job.lastRun()
        .ifPresent(run -> {
          details.put("lastRun", run.period().toString());
          details.put("outcome", run.outcome().name().toLowerCase(Locale.ROOT));
          run.failure().ifPresent(reason -> details.put("error", reason));
        });
    job.lastSuccess().ifPresent(time -> details.put("lastSuccess", time.toString()));
    return details;
  }

  /** Adds the workers that the application has started as beans. */
  private <W> Map<String, W> all(Map<String, ? extends W> managed, Class<W> type) {
    Map<String, W> all = new TreeMap<>(beans.getBeansOfType(type, false, false));
    all.putAll(managed);
    return all;
  }

  private static boolean needsRestart(Throwable cause) {
    return cause instanceof WorkerException
        || (cause instanceof ProjectionException failure && failure.needsRebuild());
  }
}
