package dev.trimaran.chaos.process.events;

import static dev.trimaran.chaos.process.run.ReportLines.max;
import static dev.trimaran.chaos.process.run.ReportLines.median;
import static dev.trimaran.chaos.process.run.ReportLines.millis;

import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.ReportLines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of an event store fault test.
 *
 * @param statistics the run's statistics as lines of text
 * @param acknowledged the number of acknowledged events
 * @param outages for each fault, the time until an append was acknowledged again. The last entry is
 *     for the final crash of all nodes
 * @param kept the directory with the logs and data, or null if the logs and data were deleted
 */
public record EventReport(
    List<String> statistics,
    long acknowledged,
    List<Duration> outages,
    Findings findings,
    @Nullable Path kept) {

  static final int LABEL_WIDTH = 15;

  public EventReport {
    statistics = List.copyOf(statistics);
    outages = List.copyOf(outages);
  }

  /** Returns the report as lines of text. */
  public List<String> lines() {
    var report = new ReportLines(LABEL_WIDTH, statistics);
    if (!outages.isEmpty()) {
      report.add("outage", "median %s, max %s", millis(median(outages)), millis(max(outages)));
    }
    return report.addVerdict(findings, kept, "logs, data, traces").lines();
  }
}
