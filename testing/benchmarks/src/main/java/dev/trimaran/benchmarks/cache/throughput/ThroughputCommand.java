package dev.trimaran.benchmarks.cache.throughput;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.cache.resp.Loader;
import dev.trimaran.benchmarks.cache.resp.SetRequests;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.CacheSuiteCommand;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench cache throughput}. */
@Command(
    name = "throughput",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the throughput and the CPU time of the cache with Valkey or Redis.",
      "The load comes from redis-benchmark. Without --rows, --pipeline, --pipelined and --value, it"
          + " is a standard selection, which includes large values and many or short connections."
          + " Programs: trimaran, released, valkey, redis, answerer (an empty server, which shows"
          + " the limit)."
    },
    footer = {"", "Example:", "  trimaran bench cache throughput --rows SET,GET --pipeline 16"})
public final class ThroughputCommand extends CacheSuiteCommand {

  private static final int SMALL_VALUE_BYTES = 32;
  private static final Duration REST = Duration.ofSeconds(1);

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description = "Duration of the load before each measurement (default: 0.2).")
  private @Nullable Double ramp;

  @Option(
      names = "--rows",
      paramLabel = "WORKLOAD",
      split = ",",
      description =
          "Comma-separated list of the workloads to measure: SET, GET, INCR, LPUSH, HSET, HASHES,"
              + " ZADD, XADD, MSET, SCRIPT or CJSON (default: all; with --quick: SET,GET).")
  private List<ThroughputRow> workloads = List.of();

  @Option(
      names = "--pipeline",
      paramLabel = "N",
      split = ",",
      description =
          "Comma-separated list of the pipeline depths to measure. The depth is the number of"
              + " requests that a client sends before it waits for replies (default: 1,16,64; with"
              + " --quick: 1,16).")
  private List<Integer> pipelines = List.of();

  @Option(
      names = "--pipelined",
      paramLabel = "WORKLOAD",
      split = ",",
      description =
          "Comma-separated list of the workloads to measure at depths above 1 (default: all).")
  private List<ThroughputRow> pipelined = List.of(ThroughputRow.values());

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      split = ",",
      description =
          "Comma-separated list of the value sizes to measure, in bytes (default: 64,1024; with"
              + " --quick: 64).")
  private List<Integer> sizes = List.of();

  @Option(
      names = "--clients",
      paramLabel = "N",
      description = "Number of concurrent connections (default: 50).")
  private int clients = 50;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Number of distinct keys, hash fields or sorted set members (default: 100000).")
  private int keys = 100_000;

  @Option(
      names = "--growth",
      description =
          "Finally use ten times as many keys, and repeat the last workload."
              + " The earlier release omits this step.")
  private boolean measuresGrowth;

  private String generatorVersion = "";

  private List<Shape> shapes() {
    if (!isQuick()
        && Stream.of("--rows", "--pipeline", "--pipelined", "--value")
            .noneMatch(this::isSpecified)) {
      return Shape.STANDARD;
    }
    return Shape.all(
            chosen(
                workloads,
                List.of(ThroughputRow.SET, ThroughputRow.GET),
                List.of(ThroughputRow.values())),
            chosen(sizes, List.of(64), List.of(64, 1024)),
            chosen(pipelines, List.of(1, 16), List.of(1, 16, 64)))
        .stream()
        .filter(shape -> shape.pipeline() == 1 || pipelined.contains(shape.row()))
        .toList();
  }

  private static List<Shape> oneClientShapes(List<Shape> shapes) {
    return shapes.stream()
        .filter(shape -> shape.row() == ThroughputRow.SET && shape.pipeline() == 1)
        .limit(1)
        .toList();
  }

  private static Row oneClientRow(Shape shape) {
    return Row.of(shape.reportRow(", 1 client").name(), Metric.PER_SECOND).withFloor(0, 1);
  }

  private Row memoryRow(String when) {
    return Row.of(Row.count(keys, "small key") + ", " + when, Metric.RESIDENT);
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, VALKEY, REDIS, ANSWERER);
  }

  @Override
  protected CacheProgram configure(CacheProgram program) {
    return program.withDefaultPersistence();
  }

  @Override
  protected Contender contender(String name) throws IOException {
    if (generatorVersion.isEmpty()) {
      generatorVersion = RedisBenchmark.version(loadGenerator());
    }
    return super.contender(name);
  }

  @Override
  protected List<Row> rows() {
    requireRange("--pipeline", pipelines, 1, 1_000);
    requireRange("--value", sizes, MIN_VALUE_BYTES, MAX_VALUE_BYTES);
    requireRange("--clients", List.of(clients), 1, 10_000);
    requireRange("--keys", List.of(keys), 1, 999_999_999 / (measuresGrowth ? Row.GROWTH : 1));
    Checks.argument(
        !shapes().isEmpty(), "no workload is selected; add 1 to --pipeline, or extend --pipelined");
    List<Row> rows = new ArrayList<>(shapes().stream().map(shape -> shape.reportRow("")).toList());
    if (measuresGrowth) {
      rows.add(rows.getLast().grown());
    }
    oneClientShapes(shapes()).forEach(shape -> rows.add(oneClientRow(shape)));
    rows.addAll(List.of(memoryRow("new server"), memoryRow("after all rows")));
    return rows;
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), null, ramp);
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "One server with its default persistence; %s with %s and %s, or at most %s for values above"
            + " 16 KiB. Small keys have %d-byte values.",
        generatorVersion,
        Row.count(clients, "connection"),
        Row.count(keys, "key"),
        Row.count(RedisBenchmark.LARGE_VALUES, "key"),
        SMALL_VALUE_BYTES);
  }

  @Override
  protected void measure(CacheProgram program, Turn turn) throws IOException, InterruptedException {
    RunningCache server = RunningCache.start(program, turn.newGroup());
    turn.markReady();
    fill(server, keys, SMALL_VALUE_BYTES);
    Thread.sleep(REST);
    turn.record(
        memoryRow("new server"), Phase.COLD, Map.of(Metric.RESIDENT, server.residentBytes()));
    List<Shape> shapes = shapes();
    turn.measure(
        shapes.subList(0, Math.min(2, shapes.size())),
        shapes,
        shape -> shape.reportRow(""),
        load(server, clients, keys));
    turn.measureWarm(
        oneClientShapes(shapes), ThroughputCommand::oneClientRow, load(server, 1, keys));
    fill(server, keys, SMALL_VALUE_BYTES);
    turn.record(
        memoryRow("after all rows"), Phase.WARM, Map.of(Metric.RESIDENT, server.residentBytes()));
    if (measuresGrowth && !turn.isReleased()) {
      turn.measureWarm(
          List.of(shapes.getLast()),
          shape -> shape.reportRow("").grown(),
          load(server, clients, Row.GROWTH * keys));
    }
  }

  private Turn.Load<Shape> load(RunningCache server, int connections, int keyCount) {
    var generator =
        new RedisBenchmark(loadGenerator(), server.address().getPort(), connections, keyCount);
    return (shape, warmUp, window, probe) -> {
      int used = RedisBenchmark.keys(shape, keyCount);
      fill(server, used, shape.row() == ThroughputRow.GET ? shape.valueBytes() : 0);
      return generator.run(shape, warmUp, window, probe);
    };
  }

  /** Deletes all keys, and then sets every key unless the value size is 0. */
  private static void fill(RunningCache server, int keyCount, int valueBytes) throws IOException {
    try (var client = new RespClient(server.address())) {
      client.call("FLUSHALL");
    }
    if (valueBytes > 0) {
      Loader.fill(server.address(), SetRequests.redis("key:%012d", valueBytes, 0), keyCount);
    }
  }
}
