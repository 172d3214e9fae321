package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs the event store benchmark. It starts every system in a fresh directory, fills the system's
 * log and warms the system up. Each workload then runs on all systems in immediate succession, so
 * that they are compared under similar conditions even though the machine's speed varies from
 * minute to minute. Even-numbered rounds reverse the order of the systems.
 */
public final class EventsBenchmark {

  private final EventsPlan plan;
  private final Consumer<String> progress;
  private final List<EventCell> cells = new ArrayList<>();

  public EventsBenchmark(EventsPlan plan, Consumer<String> progress) {
    this.plan = plan;
    this.progress = progress;
  }

  private record RunningSystem(String name, EventSystem system) {}

  private interface SystemTask {
    void run(RunningSystem running) throws IOException, InterruptedException;
  }

  /** Runs all rounds and returns the results in order of measurement. */
  public List<EventCell> run(List<EventProgram> programs) throws IOException, InterruptedException {
    run(programs, new ArrayList<>());
    return List.copyOf(cells);
  }

  /**
   * Starts the remaining systems, and takes the measurements when all systems are running. The
   * recursion gives each system its own try-with-resources block, so that every system is closed.
   */
  private void run(List<EventProgram> programs, List<RunningSystem> systems)
      throws IOException, InterruptedException {
    if (systems.size() == programs.size()) {
      measure(systems);
      return;
    }
    EventProgram program = programs.get(systems.size());
    progress.accept("starting " + program.name());
    try (EventSystem system = program.starter().start()) {
      RunningSystem running = new RunningSystem(program.name(), system);
      part(running, this::prepare);
      systems.add(running);
      run(programs, systems);
    }
  }

  private void measure(List<RunningSystem> systems) throws IOException, InterruptedException {
    for (int round = 1; round <= plan.rounds(); round++) {
      List<RunningSystem> inTurn = round % 2 == 0 ? systems.reversed() : systems;
      for (EventRow row : plan.rows()) {
        measure(inTurn, row, round);
      }
    }
  }

  private static void part(RunningSystem running, SystemTask part)
      throws IOException, InterruptedException {
    try {
      part.run(running);
    } catch (IOException | RuntimeException e) {
      String files = "; files are kept in " + running.system().keepFiles();
      throw new IOException(running.name() + ": " + e.getMessage() + files, e);
    }
  }

  /**
   * Writes the initial data to a system and warms it up. The warm-up is not measured, because the
   * benchmark is meant to show the performance of a long-running server.
   */
  private void prepare(RunningSystem running) throws IOException, InterruptedException {
    EventSystem system = running.system();
    system.fill(plan);
    for (EventRow row : plan.rows()) {
      if (plan.settleSeconds() > 0 && system.supports(row)) {
        system.run(row, Duration.ZERO, millis(plan.settleSeconds()), new CpuProbe(system));
      }
    }
  }

  private void measure(List<RunningSystem> systems, EventRow row, int round)
      throws IOException, InterruptedException {
    for (RunningSystem running : systems) {
      if (running.system().supports(row)) {
        part(running, each -> measure(each, row, round));
      }
    }
  }

  private void measure(RunningSystem running, EventRow row, int round)
      throws IOException, InterruptedException {
    var probe = new CpuProbe(running.system());
    LoadResult load =
        running.system().run(row, millis(plan.warmUpSeconds()), millis(plan.seconds()), probe);
    EventCell cell = EventCell.of(row, running.name(), round, load, probe.reading);
    cells.add(cell);
    progress.accept(EventsReport.line(cell));
    if (load.errors() > 0) {
      progress.accept("  " + load.errors() + " errors; first error: " + load.firstError());
    }
  }

  private static Duration millis(double seconds) {
    return Duration.ofMillis((long) (seconds * 1_000));
  }

  /** Measures the CPU use of the server processes that exist when the measurement starts. */
  private static final class CpuProbe implements LoadGenerator.Probe {

    private final EventSystem system;
    private CpuMeter meter = new CpuMeter(List.of());
    private CpuReading reading = new CpuReading(1, 0, 0, 0);

    CpuProbe(EventSystem system) {
      this.system = system;
    }

    @Override
    public void opened() {
      meter = new CpuMeter(system.pids());
      meter.start();
    }

    @Override
    public void closed() {
      reading = meter.read();
    }
  }
}
