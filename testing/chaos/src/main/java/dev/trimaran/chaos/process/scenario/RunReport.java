package dev.trimaran.chaos.process.scenario;

import static dev.trimaran.chaos.process.run.ReportLines.max;
import static dev.trimaran.chaos.process.run.ReportLines.median;
import static dev.trimaran.chaos.process.run.ReportLines.millis;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Outcome;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.ReportLines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
 * @param kept the directory with the logs, data and history, or null if these files were deleted
 */
public record RunReport(
    RunPlan plan,
    History history,
    long uniquePuts,
    int faults,
    List<Duration> outages,
    @Nullable Duration restart,
    Findings findings,
    @Nullable Path kept) {

  public RunReport {
    outages = List.copyOf(outages);
  }

  /** Returns the report as lines of text. */
  public List<String> lines() {
    String heading =
        "%s: %s %s nodes, %s s, seed %s"
            .formatted(
                plan.scenario().title(),
                plan.nodes(),
                plan.program().name(),
                plan.duration().toSeconds(),
                plan.seed());
    return new ReportLines(13, List.of(heading))
        .add(
            "operations",
            "%d acknowledged, %d rejected, %d of unknown outcome",
            history.count(Outcome.OK),
            history.count(Outcome.FAIL),
            history.count(Outcome.INFO))
        .add(
            "unique puts",
            "%d acknowledged%s",
            uniquePuts,
            findings.ok() ? ", all read back from every node" : "")
        .add("faults", "%d%s", faults, restart == null ? "" : ", then all nodes killed")
        .add(
            "outage",
            "median %s, max %s, after killing all nodes %s",
            millis(median(outages)),
            millis(max(outages)),
            millis(restart))
        .addVerdict(findings, kept, "history.jsonl, logs, data, traces")
        .lines();
  }
}
