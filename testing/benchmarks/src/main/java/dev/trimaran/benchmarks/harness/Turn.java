package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.Sample;
import dev.trimaran.benchmarks.report.SuiteResult;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The run of one program in one round. The turn owns the program's processes and files. */
public final class Turn implements AutoCloseable {

  /**
   * The shortest measurement in the start-up period, as a share of that period. It applies if the
   * rows are running late, and must be long enough for slow requests to complete.
   */
  private static final double MIN_WINDOW_SHARE = 0.02;

  /** Runs one row's load, and calls the probe at the start and at the end of the measurement. */
  @FunctionalInterface
  public interface Load<T> {
    Reading run(T workload, Duration ramp, Duration window, LoadGenerator.Probe probe)
        throws IOException, InterruptedException;
  }

  private final Suite suite;
  private final String program;
  private final int round;
  private final SuiteResult result;
  private final Consumer<String> progress;
  private @Nullable ServerGroup group;
  private long readyNanos = System.nanoTime();

  Turn(Suite suite, String program, int round, SuiteResult result, Consumer<String> progress) {
    this.suite = suite;
    this.program = program;
    this.round = round;
    this.result = result;
    this.progress = progress;
  }

  /** Kills the turn's previous servers, if any, and returns an empty group with a new directory. */
  public ServerGroup newGroup() throws IOException {
    close();
    group = ServerGroup.temporary("bench-" + program);
    return group;
  }

  /** Starts the clock of the start-up period. Loading a suite's data is part of that period. */
  public void markReady() {
    readyNanos = System.nanoTime();
  }

  /** Starts measuring the CPU time of the servers, including their child processes. */
  public CpuMeter startMeter() {
    return new CpuMeter(() ->
        pids().stream()
            .flatMap(pid -> ProcessHandle.of(pid).stream())
            .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
            .map(ProcessHandle::pid)
            .toList());
  }

  private List<Long> pids() {
    return group == null ? List.of() : group.pids();
  }

  /**
   * Measures the workloads in every phase. A program without a JIT compiler is as fast in its first
   * seconds as later, so it runs each workload once, and that sample counts for all phases.
   */
  public <T> void measure(List<T> workloads, Function<T, Row> row, Load<T> load)
      throws IOException, InterruptedException {
    Schedule schedule = suite.schedule();
    boolean hasJit = Objects.requireNonNull(suite.contenders().get(program)).hasJit();
    List<Phase> startUp = schedule.first() > 0 ? List.of(Phase.COLD, Phase.EARLY) : List.of();
    for (Phase phase : hasJit ? startUp : List.<Phase>of()) {
      for (int i = 0; i < workloads.size(); i++) {
        double remaining = phase.end(schedule.first()) - (System.nanoTime() - readyNanos) / 1e9;
        double share = Math.max(0, remaining) / (workloads.size() - i);
        double ramp = Math.min(schedule.ramp(), share / 4);
        T workload = workloads.get(i);
        Row measured = row.apply(workload);
        double window = Math.max(MIN_WINDOW_SHARE * schedule.first(), share - ramp);
        record(measured, phase, run(measured, workload, load, ramp, window));
      }
    }
    for (T workload : workloads) {
      Row measured = row.apply(workload);
      Map<Metric, Double> values =
          run(measured, workload, load, schedule.ramp(), schedule.window());
      record(measured, Phase.WARM, values);
      for (Phase phase : hasJit ? List.<Phase>of() : startUp) {
        result.samples().add(new Sample(measured.name(), phase, program, round, values));
        note("has no JIT compiler, so one measurement per round counts for all phases");
      }
    }
  }

  private <T> Map<Metric, Double> run(Row row, T workload, Load<T> load, double ramp, double window)
      throws IOException, InterruptedException {
    var probe = new CpuProbe();
    Reading reading = load.run(workload, duration(ramp), duration(window), probe);
    if (reading.errors() > 0) {
      fail(row.name() + ": " + reading.errors() + " errors; first error: " + reading.firstError());
    }
    CpuReading cpu = Objects.requireNonNull(probe.reading, "the load did not call its probe");
    double millions = reading.perSecond() * cpu.wall() / 1e6;
    long resident = 0;
    for (long pid : pids()) {
      resident += Memory.resident(pid);
    }
    return Map.of(
        Metric.PER_SECOND,
        reading.perSecond(),
        Metric.P50,
        reading.p50Ms(),
        Metric.P99,
        reading.p99Ms(),
        Metric.SERVER_CPU,
        cpu.servers() / millions,
        Metric.CLIENT_CPU,
        cpu.client() / millions,
        Metric.FOREIGN,
        cpu.foreignPercent(),
        Metric.REQUESTS,
        reading.requests(),
        Metric.ERRORS,
        (double) reading.errors(),
        Metric.RESIDENT,
        (double) resident);
  }

  private static Duration duration(double seconds) {
    return Duration.ofNanos((long) (seconds * 1e9));
  }

  /** Adds a sample to the results. */
  public void record(Row row, Phase phase, Map<Metric, ? extends Number> values) {
    Map<Metric, Double> doubles = new EnumMap<>(Metric.class);
    values.forEach((metric, value) -> doubles.put(metric, value.doubleValue()));
    var sample = new Sample(row.name(), phase, program, round, doubles);
    result.samples().add(sample);
    progress.accept(sample.line());
  }

  /** Adds a remark to the report. The text follows the program's name. */
  public void note(String text) {
    if (!result.notes().contains(program + " " + text)) {
      result.notes().add(program + " " + text);
    }
  }

  /** Reports a failure, and keeps the servers' files for diagnosis. */
  void fail(String reason) {
    String files = group == null ? "" : group.keepFiles().toString();
    String where = reason.contains(files) ? "" : "; the logs are in " + files;
    result.failures().add(program + ", round " + round + ": " + reason + where);
    progress.accept("FAILED: " + result.failures().getLast());
  }

  /** Kills the servers, and deletes their files unless the turn has failed. */
  @Override
  public void close() {
    ServerGroup closing = group;
    group = null;
    if (closing != null) {
      closing.close();
    }
  }

  private final class CpuProbe implements LoadGenerator.Probe {
    private @Nullable CpuMeter meter;
    private @Nullable CpuReading reading;

    @Override
    public void opened() {
      meter = startMeter();
    }

    @Override
    public void closed() {
      reading = Objects.requireNonNull(meter).read();
    }
  }
}
