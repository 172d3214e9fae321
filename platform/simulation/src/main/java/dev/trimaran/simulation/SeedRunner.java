package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs a simulation scenario with a range of seeds, and reports a failure with a minimal list of
 * faults and the command that replays it. Faults that the scenario passes to {@link
 * FaultSchedule#inject} are removed for as long as the scenario fails in the same way. A failing
 * scenario therefore runs many times, and must not keep state between runs.
 *
 * <p>{@link #run} and {@link #twice} also check that the scenario is deterministic, by comparing
 * the {@link Trace} hashes of two runs. Different hashes mean that the scenario depends on
 * something other than its seed, such as hash iteration order, a real clock or thread scheduling.
 * Failures of such a scenario cannot be replayed.
 *
 * <p>These system properties apply:
 *
 * <ul>
 *   <li>{@code sim.seed} replaces the range of seeds in {@link #run}.
 *   <li>{@code sim.faults} lists the only faults to inject for that seed, such as {@code 3,7} or
 *       {@code none}. The scenario first runs with all faults, to record their random choices.
 *   <li>{@code sim.shrinkRuns} (default 300) and {@code sim.shrinkSeconds} (default 60) limit the
 *       shrinking of one seed. A value of 0 disables shrinking.
 * </ul>
 */
public final class SeedRunner {

  /** The maximum number of events recorded to find the first difference between two runs. */
  private static final int MAX_RECORDED_EVENTS = 4_000_000;

  private SeedRunner() {}

  /**
   * Runs {@code scenario} for {@code count} consecutive seeds, starting at {@code firstSeed}.
   *
   * @throws AssertionError if the scenario fails or is not deterministic; the message includes the
   *     seed
   */
  public static void run(long firstSeed, int count, Consumer<Simulation> scenario) {
    Checks.argument(count > 0, "count must be positive");
    Optional<Long> selected = Replay.seed();
    if (selected.isPresent()) {
      twice(selected.get(), scenario);
      return;
    }
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      twice(seed, scenario);
    }
  }

  /**
   * Runs {@code scenario} twice with the same seed.
   *
   * @return the trace hash, which is the same for both runs
   * @throws AssertionError if the runs differ; the message includes the seed and the first
   *     differing event
   */
  public static long twice(long seed, Consumer<Simulation> scenario) {
    long first = runOnce(seed, scenario, null);
    long second = runOnce(seed, scenario, null);
    if (first != second) {
      throw new AssertionError("seed " + seed + ": " + describeDivergence(seed, scenario));
    }
    return first;
  }

  /**
   * Runs {@code scenario} without checking that it is deterministic.
   *
   * @return the trace hash
   * @throws AssertionError if the scenario fails; the message includes the seed, the faults and the
   *     command that replays the run
   */
  public static long once(long seed, Consumer<Simulation> scenario) {
    return runOnce(seed, scenario, null);
  }

  private static long runOnce(
      long seed, Consumer<Simulation> scenario, Trace.@Nullable Listener listener) {
    Optional<List<Integer>> selected = Replay.faults(seed);
    Consumer<Simulation> observed =
        simulation -> {
          if (listener != null) {
            simulation.trace().listen(listener);
          }
          scenario.accept(simulation);
        };
    ScenarioRun run =
        ScenarioRun.of(new Simulation(seed), selected.isEmpty() ? observed : scenario);
    if (selected.isPresent()) {
      run = replay(run, selected.get(), observed);
    }
    if (run.failure() == null) {
      return run.simulation().trace().hash();
    }
    throw selected.isPresent()
        ? FailureReport.withoutShrinking(run)
        : FailureReport.shrink(run, scenario, FailureReport.Limits.fromSystemProperties());
  }

  private static ScenarioRun replay(
      ScenarioRun full, List<Integer> faults, Consumer<Simulation> scenario) {
    List<Integer> available = full.simulation().faults().injected();
    // A test may also run scripted scenarios, to which the selection does not apply.
    if (!available.isEmpty() && !available.containsAll(faults)) {
      throw new IllegalArgumentException(
          "-Dsim.faults selects %s, but this seed has the faults 1 to %s; run the seed without -Dsim.faults"
              .formatted(faults, available.size()));
    }
    return full.reducedTo(faults, scenario, Long.MAX_VALUE);
  }

  private static String describeDivergence(long seed, Consumer<Simulation> scenario) {
    Recording first = new Recording(MAX_RECORDED_EVENTS);
    Recording second = new Recording(MAX_RECORDED_EVENTS);
    long one = runOnce(seed, scenario, first);
    long other = runOnce(seed, scenario, second);
    if (one == other) {
      return "two runs differed, two more did not: the scenario is not deterministic";
    }
    int at = first.firstDifference(second);
    return "the scenario is not deterministic; event "
        + at
        + " is "
        + first.describe(at)
        + " in one run and "
        + second.describe(at)
        + " in the other";
  }
}
