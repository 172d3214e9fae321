package dev.trimaran.benchmarks.cache.throughput;

import dev.trimaran.benchmarks.cache.resp.Loader;
import dev.trimaran.benchmarks.cache.resp.SetRequests;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Compares the throughput of two servers. Each round starts and warms up two fresh servers. Each
 * workload is then measured on one server and immediately afterwards on the other, and only one
 * server is under load at a time. The two measurements are only seconds apart, so background
 * activity on the machine affects both similarly. Even-numbered rounds reverse the order of the
 * servers.
 */
public final class ThroughputBenchmark {

  private static final int START_PIPELINE = 16;
  private static final long FIRST_GUESS_PER_SECOND = 20_000;
  private static final int MAX_ATTEMPTS = 3;
  private static final long MIN_REQUESTS = 2_000;

  private final ThroughputPlan plan;
  private final RedisBenchmark load;
  private final Consumer<String> progress;
  private final List<ThroughputCell> cells = new ArrayList<>();

  public ThroughputBenchmark(ThroughputPlan plan, RedisBenchmark load, Consumer<String> progress) {
    this.plan = plan;
    this.load = load;
    this.progress = progress;
  }

  /** Runs all rounds and returns the results in order of measurement. */
  public List<ThroughputCell> run(CacheProgram ours, CacheProgram baseline)
      throws IOException, InterruptedException {
    for (int round = 1; round <= plan.rounds(); round++) {
      progress.accept("round " + round + ": starting and warming up");
      try (RunningCache first = RunningCache.start(ours);
          RunningCache second = RunningCache.start(baseline)) {
        List<RunningCache> turn = round % 2 == 1 ? List.of(first, second) : List.of(second, first);
        for (RunningCache server : turn) {
          warmUp(server);
        }
        for (ThroughputCell.Shape shape : plan.shapes()) {
          for (RunningCache server : turn) {
            measure(server, shape, round);
          }
        }
      }
    }
    return List.copyOf(cells);
  }

  private void warmUp(RunningCache server) throws IOException, InterruptedException {
    List<ThroughputRow> rows = plan.rows();
    for (ThroughputRow row : rows) {
      int size = row.usesValueSize() ? plan.sizes().getFirst() : 0;
      var shape = new ThroughputCell.Shape(row, size, START_PIPELINE);
      reset(server, shape);
      runForDuration(server, shape, plan.startSeconds() / rows.size(), FIRST_GUESS_PER_SECOND);
    }
  }

  private void measure(RunningCache server, ThroughputCell.Shape shape, int round)
      throws IOException, InterruptedException {
    reset(server, shape);
    ThroughputCell.Run warmUp =
        runForDuration(server, shape, plan.warmUpSeconds(), FIRST_GUESS_PER_SECOND);
    reset(server, shape);
    ThroughputCell.Run run =
        runForDuration(server, shape, plan.seconds(), warmUp.result().perSecond());
    ThroughputCell cell =
        ThroughputCell.of(shape, server.program().name(), round, run, server.residentBytes());
    cells.add(cell);
    progress.accept(ThroughputReport.line(cell));
  }

  /**
   * Runs redis-benchmark until a run lasts at least {@code seconds}, making at most {@link
   * #MAX_ATTEMPTS} attempts. redis-benchmark takes a request count rather than a duration, so the
   * count is estimated from the throughput of the previous attempt.
   */
  private ThroughputCell.Run runForDuration(
      RunningCache server, ThroughputCell.Shape shape, double seconds, double guess)
      throws IOException, InterruptedException {
    double rate = guess;
    for (int attempt = 1; ; attempt++) {
      long requests = Math.max(MIN_REQUESTS, (long) (1.2 * seconds * rate));
      ThroughputCell.Run run = runOnce(server, shape, requests);
      rate = run.result().perSecond();
      if (requests >= seconds * rate || attempt == MAX_ATTEMPTS) {
        return run;
      }
      reset(server, shape);
    }
  }

  private ThroughputCell.Run runOnce(RunningCache server, ThroughputCell.Shape shape, long requests)
      throws IOException, InterruptedException {
    long limitSeconds = 30 + requests / 1_000;
    var meter = new CpuMeter(List.of(server.pid()));
    try {
      meter.start();
      RedisBenchmark.Result result = load.run(server.port(), shape, plan, requests, limitSeconds);
      CpuReading cpu = meter.read();
      return new ThroughputCell.Run(requests, result, cpu);
    } catch (IOException e) {
      throw server.keepLogAndWrap(shape.toString(), e);
    }
  }

  /** Deletes all keys from the server and then loads the data that the workload needs. */
  private void reset(RunningCache server, ThroughputCell.Shape shape) throws IOException {
    try (var client = new RespClient(server.address())) {
      client.call("FLUSHALL");
      if (shape.row() == ThroughputRow.SCRIPT) {
        client.call("SCRIPT", "LOAD", ThroughputRow.LIMITER);
      }
      if (shape.row() == ThroughputRow.GET) {
        Loader.fill(
            server.address(), SetRequests.redis("key:%012d", shape.valueBytes(), 0), plan.keys());
      }
    } catch (IOException e) {
      throw server.keepLogAndWrap("flushing the server", e);
    }
  }
}
