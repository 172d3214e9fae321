package dev.trimaran.chaos.process.run;

import dev.trimaran.chaos.process.cluster.FaultKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The part of a test's result that is the same for all workloads.
 *
 * @param faults the number of injected faults of each kind, excluding a crash of all nodes
 * @param longestPauses for each workload, the longest gap between two acknowledged writes
 * @param kept the directory with the run's files, or null if the directory was deleted
 */
public record RunResult(
    Map<FaultKind, Integer> faults,
    Map<String, Duration> longestPauses,
    Findings findings,
    @Nullable Path kept) {

  public int count(FaultKind fault) {
    return faults.getOrDefault(fault, 0);
  }

  public int faultCount() {
    return faults.values().stream().mapToInt(Integer::intValue).sum();
  }
}
