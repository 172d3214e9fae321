package dev.trimaran.chaos.process.cache;

import static dev.trimaran.chaos.process.run.ReportLines.max;
import static dev.trimaran.chaos.process.run.ReportLines.median;
import static dev.trimaran.chaos.process.run.ReportLines.millis;
import static java.util.stream.Collectors.joining;

import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.run.ReportLines;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of a cache fault test. During the test, clients append to a fixed set of Redis lists
 * while faults are injected and the cluster grows from three nodes to five and shrinks back to
 * three.
 *
 * @param errors the number of client errors of each kind
 * @param slotReplies the number of {@code CLUSTER SLOTS} replies that were checked
 * @param keptDirectory the directory with the logs and data, or null if the logs and data were
 *     deleted
 */
public record CacheReport(
    CachePlan plan,
    List<InjectedFault> faults,
    Writes writes,
    SortedMap<String, Integer> errors,
    int slotReplies,
    Findings findings,
    @Nullable Path keptDirectory) {

  /**
   * One injected fault and its effect on writes.
   *
   * @param description a description of the target node, its roles and the state of the cluster
   * @param outage the time from the injection of the fault until a new write had succeeded on each
   *     of the test's Redis lists
   * @param stall the longest interval in which one of those lists accepted no write, measured from
   *     the end of the outage until the cluster had fully recovered
   */
  public record InjectedFault(Fault fault, String description, Duration outage, Duration stall) {

    public String line() {
      return String.format(
          Locale.ROOT,
          "%-5s%-55s write outage %5d ms, longest stall during recovery %5d ms",
          name(fault),
          description,
          outage.toMillis(),
          stall.toMillis());
    }
  }

  /** The number of writes with each outcome. */
  public record Writes(int acknowledged, int rejected, int unknown) {

    Writes plus(Writes more) {
      return new Writes(
          acknowledged + more.acknowledged, rejected + more.rejected, unknown + more.unknown);
    }
  }

  public CacheReport {
    faults = List.copyOf(faults);
  }

  private static String name(Fault fault) {
    return fault.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the report as lines of text. */
  public List<String> lines() {
    String heading =
        "cache: %s cluster growing from 3 to 5 nodes and back to 3, %s, seed %s"
            .formatted(
                plan.program().name(), plan.shards() == 1 ? "unsharded" : "sharded", plan.seed());
    var report = new ReportLines(15, List.of(heading));
    report.add(
        "writes",
        "%d acknowledged, %d rejected, %d of unknown outcome",
        writes.acknowledged(),
        writes.rejected(),
        writes.unknown());
    String kinds =
        errors.entrySet().stream()
            .map(kind -> kind.getValue() + " " + kind.getKey())
            .collect(joining(", "));
    report.add("errors", "%s", kinds.isEmpty() ? "none" : kinds);
    report.add("CLUSTER SLOTS", "%d replies checked", slotReplies);
    for (Fault fault : Fault.values()) {
      addDurations(
          report,
          "after a " + name(fault),
          faults.stream()
              .filter(each -> each.fault() == fault)
              .map(InjectedFault::outage)
              .toList());
    }
    addDurations(report, "in recovery", faults.stream().map(InjectedFault::stall).toList());
    return report.addVerdict(findings, keptDirectory, "logs, data, traces").lines();
  }

  private static void addDurations(ReportLines report, String label, List<Duration> times) {
    if (!times.isEmpty()) {
      report.add(
          label,
          "writes blocked for %s (median), %s (max), over %d faults",
          millis(median(times)),
          millis(max(times)),
          times.size());
    }
  }
}
