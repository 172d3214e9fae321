package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a simulation scenario is deterministic. This class runs the scenario twice for each
 * seed and compares the {@link Trace} hashes of the two runs. Different hashes mean that the
 * scenario depends on something other than its seed, such as hash iteration order, a real clock or
 * thread scheduling. Failures of such a scenario cannot be replayed.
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

  private static long runOnce(
      long seed, Consumer<Simulation> scenario, Trace.@Nullable Listener listener) {
    Simulation simulation = new Simulation(seed);
    if (listener != null) {
      simulation.trace().listen(listener);
    }
    try {
      scenario.accept(simulation);
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(
          "seed "
              + seed
              + " after "
              + simulation.nowNanos() / 1_000_000
              + " ms of virtual time: "
              + e.getMessage(),
          e);
    }
    return simulation.trace().hash();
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
