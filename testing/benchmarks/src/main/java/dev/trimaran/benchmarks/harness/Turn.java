package dev.trimaran.benchmarks.harness;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.machine.CompilerMeter;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.benchmarks.machine.Floor;
import dev.trimaran.benchmarks.machine.Memory;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.Sample;
import dev.trimaran.benchmarks.report.SuiteResult;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The run of one program in one round. The turn owns the program's processes and files. */
public final class Turn implements AutoCloseable {

  /**
   * The shortest measurement in the start-up period, as a share of that period. It must be long
   * enough for slow requests to complete.
   */
  private static final double MIN_WINDOW_SHARE = 0.02;

  /** Runs one row's load, and calls the probe at the start and at the end of the measurement. */
  @FunctionalInterface
  public interface Load<T> {
    Reading run(T workload, Duration ramp, Duration window, LoadGenerator.Probe probe)
        throws IOException, InterruptedException;
  }

  /**
   * The inputs that decide when a phase ends.
   *
   * @param compilers starts measuring the JIT compilers of some processes, in percent of one core
   */
  record Instruments(LongSupplier nanos, Function<List<Long>, DoubleSupplier> compilers) {
    static final Instruments REAL =
        new Instruments(System::nanoTime, pids -> new CompilerMeter(pids)::percent);
  }

  private final Instruments instruments;
  private final Suite suite;
  private final String program;
  private final int round;
  private final SuiteResult result;
  private final Consumer<String> progress;
  private @Nullable ServerGroup group;
  private long readyNanos;

  Turn(
      Suite suite,
      String program,
      int round,
      SuiteResult result,
      Consumer<String> progress,
      Instruments instruments) {
    this.instruments = instruments;
    this.readyNanos = instruments.nanos().getAsLong();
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
    readyNanos = instruments.nanos().getAsLong();
  }

  private double ageSeconds() {
    return (instruments.nanos().getAsLong() - readyNanos) / 1e9;
  }

  public String program() {
    return program;
  }

  /** Returns whether the program is the earlier release. */
  public boolean isReleased() {
    return program.equals(SuiteResult.RELEASED);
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
    measure(workloads, workloads, row, load);
  }

  /**
   * Measures the workloads {@code cold} in the first phase, and all workloads in the other phases.
   */
  public <T> void measure(List<T> cold, List<T> workloads, Function<T, Row> row, Load<T> load)
      throws IOException, InterruptedException {
    boolean hasStartUp = suite.schedule().first() > 0;
    if (hasStartUp && hasJit()) {
      measureStartUp(Phase.COLD, cold, row, load);
      measureStartUp(Phase.EARLY, workloads, row, load);
    }
    int from = result.samples().size();
    measureWarm(workloads, row, load);
    if (hasStartUp && !hasJit()) {
      for (Sample warm : List.copyOf(result.samples().subList(from, result.samples().size()))) {
        result.samples().add(new Sample(warm.row(), Phase.COLD, program, round, warm.values()));
        result.samples().add(new Sample(warm.row(), Phase.EARLY, program, round, warm.values()));
      }
      note("has no JIT compiler, so one measurement per round counts for all phases");
    }
  }

  private boolean hasJit() {
    return Objects.requireNonNull(suite.contenders().get(program)).hasJit();
  }

  /**
   * Divides the rest of a phase among the workloads. If there is time, they run in order and then
   * in reverse order, so that the server has the same mean age for each. A workload that does not
   * fit into the phase is omitted.
   */
  private <T> void measureStartUp(
      Phase phase, List<T> workloads, Function<T, Row> row, Load<T> load)
      throws IOException, InterruptedException {
    Schedule schedule = suite.schedule();
    double end = phase.end(schedule.first());
    double minWindow = MIN_WINDOW_SHARE * schedule.first();
    List<T> order = new ArrayList<>(workloads);
    if (order.size() > 1 && end - ageSeconds() >= 2 * order.size() * minWindow) {
      order.addAll(workloads.reversed());
    }
    Map<T, Map<Metric, Double>> measured = new LinkedHashMap<>();
    for (int i = 0; i < order.size(); i++) {
      double remaining = end - ageSeconds();
      if (remaining < minWindow) {
        break;
      }
      double share = Math.max(minWindow, remaining / (order.size() - i));
      double ramp = Math.min(Math.min(schedule.ramp(), share / 4), share - minWindow);
      T workload = order.get(i);
      measured.merge(
          workload, run(row.apply(workload), workload, load, ramp, share - ramp), Turn::combine);
    }
    measured.forEach((workload, values) -> record(row.apply(workload), phase, values));
    if (!measured.keySet().containsAll(workloads)) {
      note("omitted rows that did not fit into the start-up period; select fewer rows");
    }
  }

  /** Adds the counts of two measurements, and averages their other values. */
  private static Map<Metric, Double> combine(
      Map<Metric, Double> first, Map<Metric, Double> second) {
    Map<Metric, Double> both = new EnumMap<>(first);
    second.forEach((metric, value) -> {
      boolean isCount = metric == Metric.REQUESTS || metric == Metric.ERRORS;
      both.merge(metric, value, (a, b) -> isCount ? a + b : (a + b) / 2);
    });
    return both;
  }

  /**
   * Measures only the warm state. All workloads are repeated until the JIT compilers have settled
   * in each, because one workload can invalidate the code that was compiled for another.
   */
  public <T> void measureWarm(List<T> workloads, Function<T, Row> row, Load<T> load)
      throws IOException, InterruptedException {
    Schedule schedule = suite.schedule();
    Map<Row, Map<Metric, Double>> pass = new LinkedHashMap<>();
    while (true) {
      double busiest = 0;
      for (T workload : workloads) {
        Row measured = row.apply(workload);
        Map<Metric, Double> values =
            run(measured, workload, load, schedule.ramp(), schedule.window());
        pass.put(measured, values);
        busiest = Math.max(busiest, values.getOrDefault(Metric.COMPILER, 0.0));
      }
      if (busiest <= Metric.MAX_SETTLED_PERCENT) {
        break;
      }
      progress.accept(
          String.format(
              Locale.ROOT,
              "  not warm after %.0f s: JIT CPU up to %.0f %%",
              ageSeconds(),
              busiest));
      if (ageSeconds() >= schedule.maxWarmUp()) {
        note("was NOT WARM in round " + round + "; increase --max-warm-up");
        break;
      }
    }
    for (var entry : pass.entrySet()) {
      Floor floor = entry.getKey().floor();
      if (floor != null && group != null) {
        entry.getValue().put(Metric.FLOOR, floor.measureMs(group.directory()));
      }
      record(entry.getKey(), Phase.WARM, entry.getValue());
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
    double requests =
        Double.isNaN(reading.requests()) ? reading.perSecond() * cpu.wall() : reading.requests();
    double millions = requests / 1e6;
    long resident = 0;
    for (long pid : pids()) {
      resident += Memory.resident(pid);
    }
    Map<Metric, Double> values = new EnumMap<>(Metric.class);
    values.put(Metric.PER_SECOND, reading.perSecond());
    values.put(Metric.P50, reading.p50Ms());
    values.put(Metric.P99, reading.p99Ms());
    values.put(Metric.SERVER_CPU, cpu.servers() / millions);
    values.put(Metric.CLIENT_CPU, cpu.client() / millions);
    values.put(Metric.FOREIGN, cpu.foreignPercent());
    values.put(Metric.REQUESTS, reading.requests());
    values.put(Metric.ROUND_TRIPS, reading.roundTrips());
    values.put(Metric.ERRORS, (double) reading.errors());
    values.put(Metric.RESIDENT, (double) resident);
    if (hasJit()) {
      values.put(Metric.COMPILER, probe.compilerPercent);
    }
    return values;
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
  public void fail(String reason) {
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
    private DoubleSupplier compilers = () -> 0;
    private double compilerPercent;

    @Override
    public void opened() {
      // This process counts too: it runs the load generator, and some of the libraries under test.
      List<Long> all = new ArrayList<>(pids());
      all.add(ProcessHandle.current().pid());
      compilers = instruments.compilers().apply(all);
      meter = startMeter();
    }

    @Override
    public void closed() {
      reading = Objects.requireNonNull(meter).read();
      compilerPercent = compilers.getAsDouble();
    }
  }
}
