package dev.trimaran.testcluster;

import dev.trimaran.testcluster.Call.Similarity;
import dev.trimaran.testcluster.CallPlan.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of one test's runs, for its summary and for tracing a series of failures to its
 * start.
 */
final class RunLog {
  private final Map<Step, String> outcomes = new HashMap<>();
  private final Set<HiddenWrite> hidden = new LinkedHashSet<>();
  private final List<Step> fired = new ArrayList<>();

  /** The run that may have broken the application. It is null unless the latest run has failed. */
  private @Nullable Step suspect;

  void passed(Step step, boolean hasFired) {
    outcomes.put(step, hasFired ? "passed" : "never reached");
    suspect = null;
    if (hasFired) {
      fired.add(step);
    }
  }

  void aborted(Step step) {
    outcomes.put(step, "aborted");
  }

  /**
   * Records a failed run with its calls, and returns the earlier run that may have caused the
   * failure.
   */
  Optional<Step> failed(Step step, boolean hasFired, List<Call> calls) {
    outcomes.put(step, hasFired ? "FAILED" : "FAILED before its fault");
    // A run can pass although its fault has ended a worker, whose call is then missing.
    if (suspect == null
        && !fired.isEmpty()
        && (!hasFired || !contains(calls, fired.getLast().call()))) {
      suspect = fired.getLast();
    }
    Optional<Step> cause = Optional.ofNullable(suspect);
    if (hasFired) {
      fired.add(step);
      suspect = cause.orElse(step);
    }
    return cause;
  }

  boolean hasFailure() {
    return suspect != null;
  }

  void hide(List<HiddenWrite> writes) {
    hidden.addAll(writes);
  }

  /** Returns the hidden writes that resemble no call which has received a fault. */
  List<Call> hidden(Predicate<HiddenWrite> isSelected) {
    var explored = new CallMatcher(fired.stream().map(Step::call).toList());
    return hidden.stream()
        .filter(isSelected)
        .map(HiddenWrite::call)
        .filter(call -> explored.similarTo(call, Similarity.KEY_PATTERN).isEmpty())
        .toList();
  }

  private static boolean contains(List<Call> calls, Call wanted) {
    return !new CallMatcher(calls).similarTo(wanted, Similarity.KEY_PATTERN).isEmpty();
  }

  List<String> summary(String test, List<Step> steps) {
    Map<String, StringJoiner> calls = new LinkedHashMap<>();
    for (Step step : steps) {
      String title = "  call %s, %s: ".formatted(step.index() + 1, step.call().text());
      calls
          .computeIfAbsent(title, prefix -> new StringJoiner(", ", prefix, ""))
          .add(step.mode() + " " + outcomes.getOrDefault(step, "not run"));
    }
    List<String> lines = new ArrayList<>();
    lines.add("%s: %s of %s faults injected".formatted(test, fired.size(), steps.size()));
    calls.values().forEach(call -> lines.add(call.toString()));
    List<Call> writes = hidden(write -> true);
    if (!writes.isEmpty()) {
      lines.add("  writes hidden by withoutFaults: " + RequestSummary.of(writes));
    }
    return lines;
  }
}
