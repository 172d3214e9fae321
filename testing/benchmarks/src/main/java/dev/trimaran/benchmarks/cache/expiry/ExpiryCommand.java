package dev.trimaran.benchmarks.cache.expiry;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.cache.resp.Loader;
import dev.trimaran.benchmarks.cache.resp.SetRequests;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.CacheSuiteCommand;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.Spread;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code trimaran bench cache expiry}. The probe keys are never read, because a read would expire
 * them. The server must expire them in the background.
 */
@Command(
    name = "expiry",
    mixinStandardHelpOptions = true,
    description = {
      "Measures how promptly the cache expires keys.",
      "Sets a number of probe keys with a TTL, and measures the delay between each key's expiry"
          + " time and the notification that the key has expired. Meanwhile, the cache holds many"
          + " background keys that also have a TTL. Programs: trimaran, released, valkey, redis."
    },
    footer = {"", "Example:", "  trimaran bench cache expiry --others 0,100000"})
public final class ExpiryCommand extends CacheSuiteCommand {

  private static final int VALUE_BYTES = 32;
  private static final int BACKGROUND_TTL_SECONDS = 3_600;
  private static final String NOTIFICATION_SETTING = "notify-keyspace-events";

  /** The time between setting the first probe key and the first expiry. */
  private static final Duration LEAD_TIME = Duration.ofSeconds(3);

  @Option(
      names = "--others",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of background key counts (default: 0,10000,100000,1000000; with"
              + " --quick: 0,100000).")
  private List<Long> others = List.of();

  @Option(
      names = "--probes",
      paramLabel = "N",
      description = "Number of probe keys whose expiry is timed (default: 1000).")
  private int probes = 1_000;

  @Option(
      names = "--spread",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Period over which the expiry times of the probe keys are distributed (default: 5).")
  private double spread = 5;

  @Option(
      names = "--window",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Time to wait for notifications after the last expiry time (default: 30, or 10 with --quick).")
  private @Nullable Double window;

  private double window() {
    return Objects.requireNonNullElse(window, isQuick() ? 10.0 : 30.0);
  }

  private List<Long> counts() {
    return chosen(others, List.of(0L, 100_000L), List.of(0L, 10_000L, 100_000L, 1_000_000L));
  }

  private Row row(long count) {
    return Row.of("expiry delay, " + Row.count(count, "other key"), Metric.P50, Metric.P99)
        .with(Map.of("others", count, "probes", probes));
  }

  @Override
  protected List<Row> rows() {
    requireRange("--others", others, 0, 999_999_999);
    requireRange("--probes", List.of(probes), 1, 100_000);
    Checks.argument(spread > 0 && window() > 0, "--spread and --window must be positive");
    return counts().stream().map(this::row).toList();
  }

  @Override
  protected String method() {
    return "The delay from a key's expiry time to its notification, on a new server for each row. "
        + Row.count(probes, "key")
        + " expire within "
        + Spread.brief(spread)
        + " s, and notifications are awaited for "
        + Spread.brief(window())
        + " s more.";
  }

  @Override
  protected void measure(CacheProgram program, Turn turn) throws IOException, InterruptedException {
    for (long count : counts()) {
      RunningCache server = RunningCache.start(program, turn.newGroup());
      try (var client = new RespClient(server.address());
          var listener = new ExpiryListener(server.address(), probes)) {
        enableNotifications(client);
        Loader.fill(
            server.address(),
            SetRequests.redis("other:%09d", VALUE_BYTES, BACKGROUND_TTL_SECONDS),
            count);
        time(client, listener, turn, row(count));
      }
    }
  }

  /** A server that ignored the setting would send no notifications, and appear infinitely slow. */
  private static void enableNotifications(RespClient client) throws IOException {
    client.call("CONFIG", "SET", NOTIFICATION_SETTING, "Ex");
    String flags =
        client
            .call("CONFIG", "GET", NOTIFICATION_SETTING)
            .replace(NOTIFICATION_SETTING, "")
            .strip();
    if (!flags.contains("E") || !flags.contains("x")) {
      throw new IOException(
          "after CONFIG SET "
              + NOTIFICATION_SETTING
              + " Ex, the setting is '"
              + flags
              + "': the server does not send expiry notifications");
    }
  }

  private void time(RespClient client, ExpiryListener listener, Turn turn, Row row)
      throws IOException, InterruptedException {
    Instant first = Instant.now().plus(LEAD_TIME);
    long[] expiryMicros = new long[probes];
    for (int i = 0; i < probes; i++) {
      long millis = first.toEpochMilli() + (long) (1e3 * spread * i / probes);
      client.call("SET", ExpiryListener.PROBE_KEY_PREFIX + i, "x", "PXAT", Long.toString(millis));
      expiryMicros[i] = 1_000 * millis;
    }
    Duration remaining = Duration.between(Instant.now(), first);
    if (remaining.isNegative()) {
      throw new IOException(
          "setting "
              + probes
              + " keys took longer than "
              + LEAD_TIME.toSeconds()
              + " s; reduce --probes");
    }
    Thread.sleep(remaining);
    CpuMeter meter = turn.startMeter();
    if (!listener.await(first.plusMillis((long) (1e3 * (spread + window()))))) {
      turn.note("did not send all notifications in time, so these are lower bounds: " + row.name());
    }
    CpuReading cpu = meter.read();
    Lags lags = Lags.of(expiryMicros, listener.events(), ExpiryListener.micros(Instant.now()));
    turn.record(
        row,
        Phase.WARM,
        Map.of(
            Metric.ARRIVED, lags.arrived(),
            Metric.P50, lags.atQuantile(0.5),
            Metric.P99, lags.atQuantile(0.99),
            Metric.MAX, lags.atQuantile(1),
            Metric.SERVER_PERCENT, 100 * cpu.servers() / cpu.wall(),
            Metric.FOREIGN, cpu.foreignPercent()));
  }
}
