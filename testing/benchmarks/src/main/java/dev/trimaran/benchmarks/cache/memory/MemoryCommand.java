package dev.trimaran.benchmarks.cache.memory;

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
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench cache memory}. */
@Command(
    name = "memory",
    mixinStandardHelpOptions = true,
    description =
        "Measures the process memory used per cache entry. Programs: trimaran, released,"
            + " valkey, redis, memcached.",
    footer = {"", "Example:", "  trimaran bench cache memory --entries 1000000"})
public final class MemoryCommand extends CacheSuiteCommand {

  private static final String KEY_FORMAT = "k%09d";

  /** No entry may expire during a run. */
  private static final int TTL_SECONDS = 86_400;

  /** Time for a server to finish background work, such as memcached resizing its hash table. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(1);

  @Option(
      names = "--entries",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of entry counts (default: 1000000,10000000; with --quick: 1000000).")
  private List<Long> entries = List.of();

  @Option(
      names = "--ttl",
      paramLabel = "BOOLEAN",
      split = ",",
      arity = "1",
      description = "Whether the entries have a TTL (default: false,true).")
  private List<Boolean> ttls = List.of(false, true);

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      description = "Size of each value, in bytes (default: 32).")
  private int valueBytes = 32;

  @Option(
      names = "--rest",
      paramLabel = "SECONDS",
      converter = Durations.WholeSeconds.class,
      description =
          "Time to wait between loading the entries and measuring the memory (default: 15).")
  private int restSeconds = 15;

  private record Entries(long count, boolean hasTtl) {
    Row row() {
      return Row.of(
              Row.count(count, "key") + (hasTtl ? " with a TTL" : ""),
              Metric.BYTES_PER_ENTRY,
              Metric.RESIDENT_AT_REST)
          .with(
              Map.of(
                  "shape",
                  new TreeMap<>(Map.<String, Object>of("entries", count, "timeToLive", hasTtl))));
    }
  }

  private List<Entries> shapes() {
    return chosen(entries, List.of(1_000_000L), List.of(1_000_000L, 10_000_000L)).stream()
        .flatMap(count -> ttls.stream().map(hasTtl -> new Entries(count, hasTtl)))
        .toList();
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, VALKEY, REDIS, MEMCACHED);
  }

  @Override
  protected List<String> competitors() {
    return Stream.concat(super.competitors().stream(), Stream.of(MEMCACHED)).toList();
  }

  @Override
  protected List<Row> rows() {
    requireRange("--entries", entries, 1, 999_999_999);
    requireRange("--value", List.of(valueBytes), MIN_VALUE_BYTES, MAX_VALUE_BYTES);
    return shapes().stream().map(Entries::row).toList();
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "A new server for each row; 10-byte keys and %d-byte values. Memory per entry is the growth"
            + " of the resident memory, measured after %d s of idle time.",
        valueBytes,
        SETTLE_TIME.toSeconds() + restSeconds);
  }

  @Override
  protected void measure(CacheProgram program, Turn turn) throws IOException, InterruptedException {
    for (Entries shape : shapes()) {
      RunningCache server = RunningCache.start(program, turn.newGroup());
      Thread.sleep(SETTLE_TIME);
      long empty = server.residentBytes();
      CpuMeter meter = turn.startMeter();
      Loader.fill(
          server.address(), requests(program, shape.hasTtl() ? TTL_SECONDS : 0), shape.count());
      CpuReading cpu = meter.read();
      Thread.sleep(SETTLE_TIME);
      // A server that had evicted entries would appear to use less memory.
      long held = server.entries();
      if (held != shape.count()) {
        throw new IOException(
            "the server holds "
                + held
                + " of "
                + shape.count()
                + " entries; give it more memory, or reduce --entries");
      }
      long loaded = server.residentBytes();
      Thread.sleep(Duration.ofSeconds(restSeconds));
      long atRest = server.residentBytes();
      turn.record(
          shape.row(),
          Phase.WARM,
          Map.of(
              Metric.RESIDENT_EMPTY,
              empty,
              Metric.RESIDENT_LOADED,
              loaded,
              Metric.RESIDENT_AT_REST,
              atRest,
              Metric.BYTES_PER_ENTRY,
              (atRest - empty) / (double) held,
              Metric.LOAD_PER_SECOND,
              held / cpu.wall(),
              Metric.SERVER_CPU,
              1e6 * cpu.servers() / held,
              Metric.FOREIGN,
              cpu.foreignPercent()));
    }
  }

  private SetRequests requests(CacheProgram program, int ttlSeconds) {
    return switch (program.protocol()) {
      case RESP -> SetRequests.redis(KEY_FORMAT, valueBytes, ttlSeconds);
      case MEMCACHED -> SetRequests.memcached(KEY_FORMAT, valueBytes, ttlSeconds);
    };
  }
}
