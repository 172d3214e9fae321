package dev.trimaran.chaos.process.run;

import java.time.Duration;
import java.util.Map;

/**
 * The effect of a fault on the workloads. Both maps are keyed by the name of the workload.
 *
 * @param outages the time from the injection of the fault until a new write was acknowledged
 * @param stalls the longest gap between two acknowledged writes, from the end of the outage until
 *     the cluster had fully recovered
 */
public record Impact(Map<String, Duration> outages, Map<String, Duration> stalls) {

  public Duration outage(Workload workload) {
    return outages.getOrDefault(workload.name(), Duration.ZERO);
  }

  public Duration stall(Workload workload) {
    return stalls.getOrDefault(workload.name(), Duration.ZERO);
  }
}
