package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.spring.health.HealthCheck;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Is down if a projection, a process manager or a handler has stopped or hangs. A stuck stream or
 * an outage appears only in the details, because restarting the application would not help.
 */
record WorkersHealth(ConfigurableListableBeanFactory beans) implements HealthCheck {
  @Override
  public HealthCheck.Result run() {
    Map<String, Optional<? extends Throwable>> failures = new LinkedHashMap<>();
    all(beans.getBean(RunningHandlers.class).all(), HandlerWorker.class)
        .forEach((name, worker) -> failures.put("handler " + worker.name(), worker.failure()));
    all(beans.getBean(RunningProjections.class).all(), RunningProjection.class)
        .forEach((name, worker) -> failures.put("projection " + name, worker.failure()));
    for (ProcessWorker<?, ?> worker :
        all(beans.getBean(RunningProcesses.class).all(), ProcessWorker.class).values()) {
      failures.put("process " + worker.name(), worker.failure());
    }
    Map<String, String> details = new LinkedHashMap<>();
    failures.forEach((worker, failure) ->
        details.put(worker, failure.map(Throwable::toString).orElse("running")));
    boolean isDown =
        failures.values().stream().flatMap(Optional::stream).anyMatch(WorkersHealth::needsRestart);
    return new HealthCheck.Result(
        isDown ? HealthCheck.Status.DOWN : HealthCheck.Status.UP, details);
  }

  /** Adds the workers that the application has started as beans. */
  private <W> Map<String, W> all(Map<String, ? extends W> managed, Class<W> type) {
    Map<String, W> all = new TreeMap<>(beans.getBeansOfType(type, false, false));
    all.putAll(managed);
    return all;
  }

  private static boolean needsRestart(Throwable cause) {
    return cause instanceof WorkerException
        || (cause instanceof ProjectionException && Projector.isPermanent(cause));
  }
}
