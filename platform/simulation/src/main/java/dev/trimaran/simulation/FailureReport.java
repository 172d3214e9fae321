package dev.trimaran.simulation;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Reduces the faults of a failed run to a minimal list, and describes the result. */
final class FailureReport {

  /**
   * The limits of shrinking one seed. The timeout is checked between runs.
   *
   * @param maxRuns the maximum number of additional runs; 0 disables shrinking
   * @param maxExtraEvents how many more events than the original run a reduced run may have.
   *     Without one of its faults, a scenario may wait forever
   */
  record Limits(int maxRuns, Duration timeout, long maxExtraEvents) {

    static final int DEFAULT_MAX_RUNS = 300;
    static final int DEFAULT_TIMEOUT_SECONDS = 60;
    static final long DEFAULT_MAX_EXTRA_EVENTS = 2_000_000;

    static Limits fromSystemProperties() {
      return new Limits(
          Replay.count("sim.shrinkRuns", DEFAULT_MAX_RUNS),
          Duration.ofSeconds(Replay.count("sim.shrinkSeconds", DEFAULT_TIMEOUT_SECONDS)),
          DEFAULT_MAX_EXTRA_EVENTS);
    }
  }

  private final ScenarioRun original;
  private final Consumer<Simulation> scenario;
  private final Limits limits;
  private final long startNanos = System.nanoTime();

  /** The lists of faults with which the failure did not recur. */
  private final Set<List<Integer>> insufficient = new HashSet<>();

  /** The run with the fewest faults that fails in the same way as the original run. */
  private ScenarioRun best;

  private int runs;
  private boolean isLimitReached;

  private FailureReport(ScenarioRun original, Consumer<Simulation> scenario, Limits limits) {
    this.original = original;
    this.scenario = scenario;
    this.limits = limits;
    this.best = original;
  }

  /** Shrinks the failed run, and returns an error whose cause is the original failure. */
  static AssertionError shrink(ScenarioRun failed, Consumer<Simulation> scenario, Limits limits) {
    var report = new FailureReport(failed, scenario, limits);
    return report.toError(report.minimize());
  }

  /** Describes a failed run whose faults the user has selected. */
  static AssertionError withoutShrinking(ScenarioRun failed) {
    var report = new FailureReport(failed, _ -> {}, new Limits(0, Duration.ZERO, 0));
    return new AssertionError(failed.summary() + report.list("Selected faults:"), failed.failure());
  }

  /** Shrinks the list of faults, and returns a heading for the remaining faults. */
  private String minimize() {
    List<Integer> all = faults(original);
    if (all.isEmpty()) {
      return "";
    }
    if (!fails(all) && !isLimitReached) {
      return "The failure did not recur, so the scenario is not deterministic. All faults:";
    }
    int before;
    do {
      before = faults(best).size();
      Shrinker.shrink(faults(best), Integer.MAX_VALUE, this::fails);
    } while (faults(best).size() < before);
    String counts = "%s of %s".formatted(faults(best).size(), all.size());
    return isLimitReached
        ? ("Faults that reproduce the failure (%s). Shrinking stopped after %s runs; raise"
                + " -Dsim.shrinkRuns or -Dsim.shrinkSeconds to continue:")
            .formatted(counts, runs)
        : "Minimal list of faults (%s, found in %s runs):".formatted(counts, runs);
  }

  private boolean fails(List<Integer> faults) {
    if (insufficient.contains(faults)) {
      return false;
    }
    if (runs >= limits.maxRuns() || System.nanoTime() - startNanos >= limits.timeout().toNanos()) {
      isLimitReached = true;
      return false;
    }
    runs++;
    ScenarioRun run =
        original.reducedTo(
            faults, scenario, original.simulation().events() + limits.maxExtraEvents());
    if (!run.signature().equals(original.signature())) {
      insufficient.add(List.copyOf(faults));
      return false;
    }
    // A run that fails early injects fewer faults than it was given.
    if (faults(run).size() < faults(best).size()) {
      best = run;
    }
    return true;
  }

  private AssertionError toError(String heading) {
    String command = Replay.command(original);
    String text = original.summary() + list(heading) + "\nReplay the whole run: " + command;
    boolean isReduced = faults(best).size() < faults(original).size();
    if (isReduced) {
      text += "\nReplay only these faults: " + command + " " + Replay.faultsFlag(faults(best));
    }
    var error = new AssertionError(text, original.failure());
    if (isReduced) {
      error.addSuppressed(new AssertionError("with only these faults, " + best.summary()));
    }
    return error;
  }

  private String list(String heading) {
    StringBuilder text = new StringBuilder();
    FaultSchedule schedule = best.simulation().faults();
    if (!heading.isEmpty()) {
      text.append('\n').append(heading).append(faults(best).isEmpty() ? " none" : "");
    }
    for (int number : faults(best)) {
      text.append("\n  fault ").append(number).append(' ').append(schedule.description(number));
    }
    if (!schedule.fixedFaults().isEmpty()) {
      text.append("\nFaults outside of faults().inject, which shrinking cannot remove:");
      schedule.fixedFaults().forEach(line -> text.append("\n  ").append(line));
    }
    return text.toString();
  }

  private static List<Integer> faults(ScenarioRun run) {
    return run.simulation().faults().injected();
  }
}
