package dev.trimaran.chaos.process.run;

import java.time.Duration;

/**
 * The duration of a fault. If the cluster tolerates the fault, the fault also lasts until all
 * workloads are available again, so that a failover must happen.
 *
 * @param minimum the minimum time from the injection to the end of the fault
 * @param afterFailover the minimum time from the end of the outage to the end of the fault
 */
public record Downtime(Duration minimum, Duration afterFailover) {

  public static Downtime atLeast(Duration minimum) {
    return new Downtime(minimum, Duration.ZERO);
  }

  public static Downtime afterFailover(Duration duration) {
    return new Downtime(Duration.ZERO, duration);
  }
}
