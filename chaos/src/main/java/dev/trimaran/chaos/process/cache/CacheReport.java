package dev.trimaran.chaos.process.cache;

import static java.util.stream.Collectors.joining;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What became of a run.
 *
 * @param errors how often clients got each kind
 * @param slotAnswers how often a node has answered {@code CLUSTER SLOTS}
 * @param violations what is wrong, in words; empty when nothing is
 * @param kept where logs and data are kept; null when they are removed
 */
public record CacheReport(
    CachePlan plan,
    List<Hit> hits,
    Writes writes,
    SortedMap<String, Integer> errors,
    int slotAnswers,
    List<String> violations,
    @Nullable Path kept) {

  /**
   * One fault.
   *
   * @param what the victim, its roles and the state of the cluster, for people
   * @param outage from the fault until each list had taken a new write
   * @param stall the longest time without a write to a list from then on, until all was settled
   */
  public record Hit(Fault fault, String what, Duration outage, Duration stall) {

    public String line() {
      return String.format(
          Locale.ROOT,
          "%-5s%-55s write outage %5d ms, later stall %5d ms",
          name(fault),
          what,
          outage.toMillis(),
          stall.toMillis());
    }
  }

  /** How many writes had each outcome. */
  public record Writes(int acknowledged, int refused, int unknown) {

    Writes plus(Writes more) {
      return new Writes(
          acknowledged + more.acknowledged, refused + more.refused, unknown + more.unknown);
    }
  }

  public CacheReport {
    hits = List.copyOf(hits);
    violations = List.copyOf(violations);
  }

  private static String name(Fault fault) {
    return fault.name().toLowerCase(Locale.ROOT);
  }

  public boolean ok() {
    return violations.isEmpty();
  }

  /** The lines that people read. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "cache, 3, 5 and 3 nodes of %s, %s, seed %s"
            .formatted(
                plan.program().name(), plan.vnodes() == 1 ? "unsharded" : "sharded", plan.seed()));
    lines.add(
        "writes         %s acknowledged, %s rejected, %s of unknown outcome"
            .formatted(writes.acknowledged(), writes.refused(), writes.unknown()));
    String kinds =
        errors.entrySet().stream()
            .map(kind -> kind.getValue() + " " + kind.getKey())
            .collect(joining(", "));
    lines.add("errors         " + (kinds.isEmpty() ? "none" : kinds));
    lines.add("CLUSTER SLOTS  " + slotAnswers + " replies checked");
    for (Fault fault : Fault.values()) {
      times(
          lines,
          "after a " + name(fault),
          hits.stream().filter(hit -> hit.fault() == fault).toList(),
          Hit::outage);
    }
    times(lines, "while healing", hits, Hit::stall);
    violations.forEach(
        text -> lines.add("VIOLATION      " + text.replace("\n", "\n               ")));
    lines.add("verdict        " + (ok() ? "OK" : "VIOLATED"));
    if (kept != null) {
      lines.add("kept           " + kept + " (logs, data, traces)");
    }
    return lines;
  }

  private static void times(
      List<String> lines, String label, List<Hit> some, Function<Hit, Duration> time) {
    List<Duration> sorted = some.stream().map(time).sorted().toList();
    if (!sorted.isEmpty()) {
      lines.add(
          String.format(
              Locale.ROOT,
              "%-15sno writes: median %d ms, max %d ms (%d faults)",
              label,
              sorted.get((sorted.size() - 1) / 2).toMillis(),
              sorted.getLast().toMillis(),
              sorted.size()));
    }
  }
}
