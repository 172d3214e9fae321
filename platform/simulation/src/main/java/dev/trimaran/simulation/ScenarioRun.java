package dev.trimaran.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A finished run of a scenario.
 *
 * @param failure the exception that the scenario threw, or null if the scenario passed
 */
record ScenarioRun(Simulation simulation, @Nullable Throwable failure) {

  private static final Pattern LIBRARY_CLASS =
      Pattern.compile("(java|jdk|org\\.(assertj|junit|opentest4j))\\..*|.*\\.base\\.Checks");
  private static final Pattern DETAILS = Pattern.compile("(?s)[:\\d\\n].*");
  private static final int MAX_CAUSES = 20;

  static ScenarioRun of(Simulation simulation, Consumer<Simulation> scenario) {
    try {
      scenario.accept(simulation);
      return new ScenarioRun(simulation, null);
    } catch (RuntimeException | AssertionError e) {
      return new ScenarioRun(simulation, e);
    }
  }

  /** Runs the scenario again with only the given faults of this run. */
  ScenarioRun reducedTo(List<Integer> faults, Consumer<Simulation> scenario, long maxEvents) {
    Simulation reduced = new Simulation(simulation.seed());
    reduced.faults().keepOnly(simulation.faults(), faults);
    reduced.limitEvents(maxEvents);
    return of(reduced, scenario);
  }

  /**
   * Identifies a failure without the details that change when faults are removed. The signature
   * consists of the root cause's class, the line that threw it, and its message up to the first
   * colon, digit or line break. The signature of a run that passed is empty.
   */
  String signature() {
    if (failure == null) {
      return "";
    }
    Throwable root = failure;
    for (int i = 0; i < MAX_CAUSES && root.getCause() instanceof Throwable cause; i++) {
      root = cause;
    }
    String origin =
        Arrays.stream(root.getStackTrace())
            .filter(frame -> !LIBRARY_CLASS.matcher(frame.getClassName()).matches())
            .findFirst()
            .map(StackTraceElement::toString)
            .orElse("");
    String topic = DETAILS.matcher(String.valueOf(root.getMessage()).strip()).replaceFirst("");
    return root.getClass().getName() + " " + origin + " " + topic;
  }

  /** Returns the seed, the virtual time and the message of the failure. */
  String summary() {
    return "seed %s after %s ms of virtual time: %s"
        .formatted(
            simulation.seed(),
            simulation.nowNanos() / 1_000_000,
            failure == null ? "passed" : failure.getMessage());
  }
}
