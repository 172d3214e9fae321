package dev.trimaran.chaos.process.events;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What became of a run.
 *
 * @param figures what happened, for people
 * @param acknowledged how many events were
 * @param outages time without an acknowledged append after each hit, the death of all last
 * @param violations what is wrong, in words; empty when nothing is
 * @param kept where logs and data are kept; null when they are removed
 */
public record EventReport(
    List<String> figures,
    long acknowledged,
    List<Duration> outages,
    List<String> violations,
    @Nullable Path kept) {

  public EventReport {
    figures = List.copyOf(figures);
    outages = List.copyOf(outages);
    violations = List.copyOf(violations);
  }

  public boolean ok() {
    return violations.isEmpty();
  }

  /** The lines that people read. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>(figures);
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
