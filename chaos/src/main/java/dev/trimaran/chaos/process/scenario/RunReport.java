package dev.trimaran.chaos.process.scenario;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The result of a key-value fault test.
 *
 * @param history all client operations
 * @param uniquePuts the number of acknowledged puts of unique keys. A unique key is written only
 *     once, and is read back from every server at the end
 * @param faults the number of servers killed or paused before the final crash of all servers
 * @param outages for each fault, the time until a write was acknowledged again
 * @param restart the duration of the outage after all servers were killed, or null if the run ended
 *     before that
 * @param violations descriptions of the failed checks; empty if the run passed
 * @param kept the directory with the logs, data and history, or null if these files were deleted
 */
public record RunReport(
    RunPlan plan,
    History history,
    long uniquePuts,
    int faults,
    List<Duration> outages,
    @Nullable Duration restart,
    List<String> violations,
    @Nullable Path kept) {

  public RunReport {
    outages = List.copyOf(outages);
    violations = List.copyOf(violations);
  }

  public boolean ok() {
    return violations.isEmpty();
  }

  /** Returns the report as lines of text. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT,
            "%s: %d %s nodes, %d s, seed %d",
            plan.scenario().title(),
            plan.nodes(),
            plan.program().name(),
            plan.duration().toSeconds(),
            plan.seed()));
    lines.add(
        String.format(
            Locale.ROOT,
            "operations   %d acknowledged, %d rejected, %d of unknown outcome",
            history.count(Outcome.OK),
            history.count(Outcome.FAIL),
            history.count(Outcome.INFO)));
    lines.add(
        String.format(
            Locale.ROOT,
            "unique puts  %d acknowledged%s",
            uniquePuts,
            ok() ? ", all read back from every node" : ""));
    lines.add(String.format(Locale.ROOT, "faults       %d, then all nodes killed", faults));
    lines.add(
        "outage       median %s, max %s, after killing all nodes %s"
            .formatted(millis(median(outages)), millis(max(outages)), millis(restart)));
    for (String violation : violations) {
      lines.add("VIOLATION    " + violation.replace("\n", "\n             "));
    }
    lines.add("verdict      " + (ok() ? "OK" : "VIOLATED"));
    if (kept != null) {
      lines.add("kept         " + kept + " (history.jsonl, logs, data, traces)");
    }
    return lines;
  }

  static @Nullable Duration median(List<Duration> durations) {
    List<Duration> sorted = durations.stream().sorted().toList();
    return sorted.isEmpty() ? null : sorted.get((sorted.size() - 1) / 2);
  }

  private static @Nullable Duration max(List<Duration> durations) {
    return durations.stream().max(Duration::compareTo).orElse(null);
  }

  private static String millis(@Nullable Duration duration) {
    return duration == null ? "-" : duration.toMillis() + " ms";
  }
}
