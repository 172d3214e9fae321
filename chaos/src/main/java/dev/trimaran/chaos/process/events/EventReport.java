package dev.trimaran.chaos.process.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The result of an event store fault test.
 *
 * @param statistics the run's statistics as lines of text
 * @param acknowledged the number of acknowledged events
 * @param outages for each fault, the time until an append was acknowledged again. The last entry is
 *     for the final crash of all nodes
 * @param violations descriptions of the failed checks; empty if the run passed
 * @param kept the directory with the logs and data, or null if the logs and data were deleted
 */
public record EventReport(
    List<String> statistics,
    long acknowledged,
    List<Duration> outages,
    List<String> violations,
    @Nullable Path kept) {

  public EventReport {
    statistics = List.copyOf(statistics);
    outages = List.copyOf(outages);
    violations = List.copyOf(violations);
  }

  public boolean ok() {
    return violations.isEmpty();
  }

  /** Returns the report as lines of text. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(statistics);
    List<Duration> sorted = outages.stream().sorted().toList();
    if (!sorted.isEmpty()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "outage         median %d ms, max %d ms",
              sorted.get((sorted.size() - 1) / 2).toMillis(),
              sorted.getLast().toMillis()));
    }
    for (String violation : violations) {
      lines.add("VIOLATION      " + violation.replace("\n", "\n               "));
    }
    lines.add("verdict        " + (ok() ? "OK" : "VIOLATED"));
    if (kept != null) {
      lines.add("kept           " + kept + " (logs, data, traces)");
    }
    return lines;
  }
}
