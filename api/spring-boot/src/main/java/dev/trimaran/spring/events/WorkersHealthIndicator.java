package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.status.WorkerException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Is down if a projection, a process manager or a handler has stopped or hangs. A stuck stream or
 * an outage appears only in the details, because restarting the application would not help.
 */
final class WorkersHealthIndicator extends AbstractHealthIndicator {
  private final ConfigurableListableBeanFactory beans;

  WorkersHealthIndicator(ConfigurableListableBeanFactory beans) {
    this.beans = beans;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    health.up();
    all(beans.getBean(RunningHandlers.class).all(), HandlerWorker.class)
        .forEach((name, worker) -> add(health, "handler " + worker.name(), worker.failure()));
    all(beans.getBean(RunningProjections.class).all(), RunningProjection.class)
        .forEach((name, worker) -> add(health, "projection " + name, worker.failure()));
    for (ProcessWorker<?, ?> worker :
        all(beans.getBean(RunningProcesses.class).all(), ProcessWorker.class).values()) {
      add(health, "process " + worker.name(), worker.failure());
    }
  }

  /** Adds the workers that the application has started as beans. */
  private <W> Map<String, W> all(Map<String, ? extends W> managed, Class<W> type) {
    Map<String, W> all = new TreeMap<>(beans.getBeansOfType(type, false, false));
    all.putAll(managed);
    return all;
  }

  private static void add(
      Health.Builder health, String worker, Optional<? extends Throwable> failure) {
    health.withDetail(worker, failure.map(Throwable::toString).orElse("running"));
    if (failure
        .filter(cause ->
            cause instanceof WorkerException
                || (cause instanceof ProjectionException && Projector.isPermanent(cause)))
        .isPresent()) {
      health.down();
    }
  }
}
