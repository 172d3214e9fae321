package dev.trimaran.chaos.process.run;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Builds the text of a report: heading lines, a column of labeled values, and the verdict. */
public final class ReportLines {

  private final int labelWidth;
  private final List<String> lines;

  public ReportLines(int labelWidth, List<String> heading) {
    this.labelWidth = labelWidth;
    this.lines = new ArrayList<>(heading);
  }

  /** Adds a line. The value is formatted as by {@link String#format}, for the root locale. */
  public ReportLines add(String label, String format, Object... arguments) {
    String value = String.format(Locale.ROOT, format, arguments);
    lines.add(
        label
            + " ".repeat(labelWidth - label.length())
            + value.replace("\n", "\n" + " ".repeat(labelWidth)));
    return this;
  }

  /**
   * Adds the findings, the verdict and the directory, if it was kept.
   *
   * @param contents a description of the files in the directory
   */
  public ReportLines addVerdict(Findings findings, @Nullable Path kept, String contents) {
    findings.violations().forEach(violation -> add("VIOLATION", "%s", violation));
    findings.unchecked().forEach(reason -> add("not checked", "%s", reason));
    add("verdict", "%s", findings.verdict());
    if (findings.verdict() == Findings.Verdict.INCONCLUSIVE) {
      add("", "No violation was found, but the checks are incomplete. See the nodes' logs.");
      add("", "After a timeout, repeat the test when the machine is less busy.");
    }
    return kept == null ? this : add("kept", "%s (%s)", kept, contents);
  }

  public List<String> lines() {
    return new ArrayList<>(lines);
  }

  /** Returns the lower median, which is a duration that occurred, or null for an empty list. */
  public static @Nullable Duration median(List<Duration> durations) {
    List<Duration> sorted = durations.stream().sorted().toList();
    return sorted.isEmpty() ? null : sorted.get((sorted.size() - 1) / 2);
  }

  /** Returns the longest duration, or null for an empty list. */
  public static @Nullable Duration max(List<Duration> durations) {
    return durations.stream().max(Duration::compareTo).orElse(null);
  }

  /** Formats a duration in milliseconds, or as a dash if it is null. */
  public static String millis(@Nullable Duration duration) {
    return duration == null ? "-" : duration.toMillis() + " ms";
  }
}
