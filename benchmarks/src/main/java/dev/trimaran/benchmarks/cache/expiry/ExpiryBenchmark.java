package dev.trimaran.benchmarks.cache.expiry;

import dev.trimaran.benchmarks.cache.resp.Loader;
import dev.trimaran.benchmarks.cache.resp.SetRequests;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures how long after a key's expiry time the server sends the {@code expired} notification.
 * The keys that are timed are called probe keys. They are never read, because a read would itself
 * expire them, so the server must expire them in the background. Each measurement uses a fresh
 * server, and no other server runs at the same time.
 */
public final class ExpiryBenchmark {

  private static final int VALUE_BYTES = 32;
  private static final String NOTIFICATION_SETTING = "notify-keyspace-events";

  /** The time between setting the first probe key and the first expiry. */
  private static final Duration LEAD_TIME = Duration.ofSeconds(3);

  private final ExpiryPlan plan;
  private final Consumer<String> progress;

  public ExpiryBenchmark(ExpiryPlan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  /** Runs all rounds and returns the results in order of measurement. */
  public List<ExpiryCell> run(List<CacheProgram> programs)
      throws IOException, InterruptedException {
    List<ExpiryCell> all = new ArrayList<>();
    for (int round = 1; round <= plan.rounds(); round++) {
      for (long others : plan.others()) {
        for (int i = 0; i < programs.size(); i++) {
          CacheProgram program = programs.get((i + round - 1) % programs.size());
          ExpiryCell cell = measure(program, others, round);
          all.add(cell);
          progress.accept(ExpiryReport.line(cell));
        }
      }
    }
    return List.copyOf(all);
  }

  private ExpiryCell measure(CacheProgram program, long others, int round)
      throws IOException, InterruptedException {
    try (RunningCache server = RunningCache.start(program)) {
      try (var client = new RespClient(server.address())) {
        enableNotifications(client);
        SetRequests filler =
            SetRequests.redis("other:%09d", VALUE_BYTES, ExpiryPlan.BACKGROUND_TTL_SECONDS);
        Loader.fill(server.address(), filler, others);
        try (var listener = new ExpiryListener(server.address(), plan.probes())) {
          return time(server, client, listener, new MeasurementId(others, round));
        }
      } catch (IOException e) {
        throw server.keepLogAndWrap("measuring expiry with " + others + " other keys", e);
      }
    }
  }

  /**
   * Enables expiry notifications and verifies that the setting took effect. A server that ignored
   * the setting would send no notifications and so appear infinitely slow.
   */
  private static void enableNotifications(RespClient client) throws IOException {
    client.call("CONFIG", "SET", NOTIFICATION_SETTING, "Ex");
    String set = client.call("CONFIG", "GET", NOTIFICATION_SETTING);
    if (!set.contains("E") || !set.contains("x")) {
      throw new IOException(
          "after CONFIG SET "
              + NOTIFICATION_SETTING
              + " Ex, the setting is '"
              + set
              + "': the server does not send expiry notifications");
    }
  }

  /**
   * Identifies a measurement by its round and by the number of other keys with a TTL that the
   * server holds.
   */
  private record MeasurementId(long others, int round) {}

  private ExpiryCell time(
      RunningCache server, RespClient client, ExpiryListener listener, MeasurementId place)
      throws IOException, InterruptedException {
    Instant first = Instant.now().plus(LEAD_TIME);
    long[] deadlines = set(client, first);
    long remaining = Duration.between(Instant.now(), first).toMillis();
    if (remaining < 0) {
      throw new IOException(
          "setting "
              + plan.probes()
              + " keys took longer than "
              + LEAD_TIME.toSeconds()
              + " s; reduce --probes");
    }
    TimeUnit.MILLISECONDS.sleep(remaining);
    var meter = new CpuMeter(List.of(server.pid()));
    meter.start();
    listener.await(first.plusMillis((long) (1e3 * (plan.spreadSeconds() + plan.windowSeconds()))));
    CpuReading cpu = meter.read();
    Lags lags = Lags.of(deadlines, listener.events(), ExpiryListener.micros(Instant.now()));
    return new ExpiryCell(
        place.others(),
        server.program().name(),
        place.round(),
        plan.probes(),
        lags.arrived(),
        lags.atQuantile(0.5),
        lags.atQuantile(0.99),
        lags.atQuantile(1),
        100 * cpu.servers() / cpu.wall(),
        cpu.foreignPercent());
  }

  /** Sets the probe keys and returns their expiry times in microseconds since the epoch. */
  private long[] set(RespClient client, Instant first) throws IOException {
    long[] deadlines = new long[plan.probes()];
    for (int i = 0; i < deadlines.length; i++) {
      long millis = first.toEpochMilli() + (long) (1e3 * plan.spreadSeconds() * i / plan.probes());
      client.call("SET", ExpiryListener.PROBE_KEY_PREFIX + i, "x", "PXAT", Long.toString(millis));
      deadlines[i] = 1_000 * millis;
    }
    return deadlines;
  }
}
