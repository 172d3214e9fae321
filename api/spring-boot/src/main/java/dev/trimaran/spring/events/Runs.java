package dev.trimaran.spring.events;

import dev.trimaran.spring.lifecycle.KeepAlive;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.context.SmartLifecycle;

/**
 * The running projections, process workers or event handlers of an application context, by name.
 * They must be restartable after a stop, because Spring's test framework stops cached application
 * contexts and later starts them again.
 *
 * @param <R> the type of a running projection or worker
 */
final class Runs<R> {

  /**
   * The lifecycle phase of the workers that can call the application's clients, such as those of
   * Redis or Kafka. It follows the phases of clients and executors, and precedes the web server's
   * phase, which is 2,048 below the default. Beans stop in the reverse order.
   */
  static final int PHASE = SmartLifecycle.DEFAULT_PHASE - 4096;

  private final String kind;
  private final Consumer<R> close;
  private final Map<String, R> runs = new ConcurrentHashMap<>();
  private final KeepAlive keepAlive = new KeepAlive();
  private volatile boolean running;

  /**
   * Creates an empty collection.
   *
   * @param kind {@code projection}, {@code process} or {@code handler}, for error messages
   */
  Runs(String kind, Consumer<R> close) {
    this.kind = kind;
    this.close = close;
  }

  /** Starts all definitions. If one fails to start, those that have already started are stopped. */
  <D> void start(List<D> definitions, Function<D, String> name, Function<D, R> start) {
    Set<String> names = new HashSet<>();
    for (D definition : definitions) {
      if (!names.add(name.apply(definition))) {
        throw duplicate(name.apply(definition));
      }
    }
    start(definitions, definition -> Map.entry(name.apply(definition), start.apply(definition)));
  }

  /** Starts definitions whose names are known only when they have started. */
  synchronized <D> void start(List<D> definitions, Function<D, Map.Entry<String, R>> start) {
    if (running) {
      return;
    }
    try {
      for (D definition : definitions) {
        Map.Entry<String, R> run = start.apply(definition);
        if (runs.putIfAbsent(run.getKey(), run.getValue()) != null) {
          close.accept(run.getValue());
          throw duplicate(run.getKey());
        }
      }
      running = true;
      if (!runs.isEmpty()) {
        keepAlive.hold();
      }
    } finally {
      if (!running) {
        stop();
      }
    }
  }

  private IllegalStateException duplicate(String name) {
    return new IllegalStateException(
        "two beans define the %s '%s': give each its own name".formatted(kind, name));
  }

  /** Closes all runs concurrently, so that their timeouts do not add up. */
  synchronized void stop() {
    running = false;
    Executor threads = task -> Thread.ofPlatform().name(kind + " close").start(task);
    try {
      CompletableFuture.allOf(
              runs.values().stream()
                  .map(run -> CompletableFuture.runAsync(() -> close.accept(run), threads))
                  .toArray(CompletableFuture<?>[]::new))
          .join();
    } finally {
      runs.clear();
      keepAlive.release();
    }
  }

  /** Keeps the application alive for a worker that it has started itself, until {@link #stop}. */
  void keepAlive() {
    keepAlive.hold();
  }

  Map<String, R> all() {
    return runs;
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
