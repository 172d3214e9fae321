package dev.trimaran.server.metrics;

import dev.trimaran.server.config.ServerConfig.Role;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Measures how long the event loops of each role keep new work waiting. A timer submits an empty
 * task, the probe, to each loop, so the loops need no code for the measurement and simulations are
 * not affected.
 *
 * <p>A delay counts from the time at which the probe was due, so it includes pauses of the whole
 * process. The result can be shorter than the stall by up to {@link #INTERVAL}. A scrape resets
 * nothing, because a node may have several scrapers.
 */
public final class LoopDelays implements MultiCollector, AutoCloseable {

  /** Each probe wakes a thread, so shorter intervals raise the CPU use of an idle node. */
  static final Duration INTERVAL = Duration.ofMillis(250);

  /** A delay is reported during the window in which it ends, and during the next window. */
  static final Duration WINDOW = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;
  private final List<Probe> probes = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("loop-probes").daemon().factory());
  private long lastTickNanos;

  public LoopDelays(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastTickNanos = nanoTime.getAsLong();
  }

  /** Starts the timer. */
  public void start() {
    lastTickNanos = nanoTime.getAsLong();
    long ms = INTERVAL.toMillis();
    var _ = timer.scheduleWithFixedDelay(this::tick, ms, ms, TimeUnit.MILLISECONDS);
  }

  /** Measures the time until {@code loop} runs a task. */
  public void watch(Role role, Executor loop) {
    probes.add(new Probe(role, loop));
  }

  /**
   * Measures the time until a Netty event loop has read its sockets. A loop that is flooded with
   * tasks would run an ordinary task promptly, but it runs a new timer only after its next read.
   */
  public void watchSockets(Role role, ScheduledExecutorService loop) {
    watch(
        role,
        probe ->
            loop.execute(() -> {
              var _ = loop.schedule(probe, 0, TimeUnit.MILLISECONDS);
            }));
  }

  void tick() {
    long now = nanoTime.getAsLong();
    long lateNanos = Math.max(0, now - lastTickNanos - INTERVAL.toNanos());
    lastTickNanos = now;
    for (Probe probe : probes) {
      try {
        if (probe.beginWait(now - lateNanos)) {
          probe.loop.execute(probe);
        }
      } catch (RejectedExecutionException e) {
        probes.remove(probe); // The role has stopped.
      }
    }
  }

  @Override
  public MetricSnapshots collect() {
    Map<Role, Long> maxNanos = new EnumMap<>(Role.class);
    probes.forEach(probe -> maxNanos.merge(probe.role, probe.maxDelayNanos(), Math::max));
    Samples samples = new Samples("trimaran_event_loop_");
    maxNanos.forEach((role, nanos) ->
        samples.gauge(
            "max_delay_seconds",
            "Longest delay of the role's event loops in the last one to two minutes, in seconds.",
            nanos / 1e9,
            "role",
            role.name().toLowerCase(Locale.ROOT)));
    return samples.all();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }

  /** The task for one loop. It is submitted again only after it has run. */
  private final class Probe implements Runnable {
    private final Role role;
    private final Executor loop;
    private boolean isWaiting;
    private long dueNanos;
    private long window;
    private long maxNanos;
    private long previousMaxNanos;

    Probe(Role role, Executor loop) {
      this.role = role;
      this.loop = loop;
    }

    synchronized boolean beginWait(long newDueNanos) {
      if (isWaiting) {
        return false;
      }
      isWaiting = true;
      dueNanos = newDueNanos;
      return true;
    }

    @Override
    public synchronized void run() {
      update();
      isWaiting = false;
    }

    synchronized long maxDelayNanos() {
      update();
      return Math.max(maxNanos, previousMaxNanos);
    }

    private void update() {
      long now = nanoTime.getAsLong();
      long current = Math.floorDiv(now, WINDOW.toNanos());
      if (current != window) {
        previousMaxNanos = current == window + 1 ? maxNanos : 0;
        maxNanos = 0;
        window = current;
      }
      if (isWaiting) {
        maxNanos = Math.max(maxNanos, now - dueNanos);
      }
    }
  }
}
