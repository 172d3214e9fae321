package dev.trimaran.spring.events;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The running projections or process workers of an application context, by name. They must be
 * restartable after a stop, because Spring's test framework stops cached application contexts and
 * later starts them again.
 *
 * @param <R> the type of a running projection or worker
 */
final class Runs<R> {

  /**
   * The lifecycle phase. Beans in this phase start before the web server accepts requests, and stop
   * after the web server has stopped.
   */
  static final int PHASE = 0;

  private final String kind;
  private final Consumer<R> close;
  private final Map<String, R> runs = new ConcurrentHashMap<>();
  private volatile boolean running;

  /**
   * Creates an empty collection.
   *
   * @param kind {@code projection} or {@code process}, for error messages
   */
  Runs(String kind, Consumer<R> close) {
    this.kind = kind;
    this.close = close;
  }

  /** Starts all definitions. If one fails to start, those that have already started are stopped. */
  synchronized <D> void start(List<D> definitions, Function<D, String> name, Function<D, R> start) {
    if (running) {
      return;
    }
    Set<String> names = new HashSet<>();
    for (D definition : definitions) {
      if (!names.add(name.apply(definition))) {
        throw new IllegalStateException(
            "two beans define the %s '%s': give each its own name"
                .formatted(kind, name.apply(definition)));
      }
    }
    try {
      definitions.forEach(definition -> runs.put(name.apply(definition), start.apply(definition)));
      running = true;
    } finally {
      if (!running) {
        stop();
      }
    }
  }

  synchronized void stop() {
    running = false;
    runs.values().forEach(close);
    runs.clear();
  }

  boolean isRunning() {
    return running;
  }

  R get(String name) {
    R run = runs.get(name);
    if (run != null) {
      return run;
    }
    throw new IllegalStateException(
        running
            ? "no %s named '%s' is running, only %s: define it as a bean"
                .formatted(kind, name, new TreeSet<>(runs.keySet()))
            : "the %s '%s' is not running: it starts after all beans have been created,"
                    .formatted(kind, name)
                + " unless trimaran.events.auto-start is false");
  }
}
