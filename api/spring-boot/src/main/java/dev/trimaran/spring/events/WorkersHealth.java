package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import java.util.LinkedHashMap;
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
  private final LagDetails lagDetails = new LagDetails();

  WorkersHealth(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    Map<String, Optional<? extends Throwable>> failures = new LinkedHashMap<>();
    Map<String, Supplier<Optional<Lag>>> lags = new LinkedHashMap<>();
    for (HandlerWorker worker :
        all(beans.getBean(RunningHandlers.class).all(), HandlerWorker.class).values()) {
      failures.put("handler " + worker.name(), worker.failure());
      lags.put("handler " + worker.name(), worker::lag);
    }
    all(beans.getBean(RunningProjections.class).all(), RunningProjection.class)
        .forEach((name, worker) -> {
          failures.put("projection " + name, worker.failure());
          lags.put("projection " + name, worker::lag);
        });
    for (ProcessWorker<?, ?> worker :
        all(beans.getBean(RunningProcesses.class).all(), ProcessWorker.class).values()) {
      failures.put("process " + worker.name(), worker.failure());
      lags.put("process " + worker.name(), worker::lag);
    }
    failures.forEach((worker, failure) ->
        health.withDetail(worker, failure.map(Throwable::toString).orElse("running")));
    if (!lags.isEmpty()) {
      health.withDetail("lag", lagDetails.of(lags));
    }
    boolean isDown =
        failures.values().stream().flatMap(Optional::stream).anyMatch(WorkersHealth::needsRestart);
    health.status(isDown ? Status.DOWN : Status.UP);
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
