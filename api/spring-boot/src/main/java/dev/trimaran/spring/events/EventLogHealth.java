package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.spring.health.HealthCheck;
import java.util.Map;

/**
 * Reports an event log as healthy if its last position can be read with an up-to-date
 * (linearizable) read. In a cluster, such a read succeeds only if a majority of the nodes is
 * available.
 */
record EventLogHealth(EventLog log) implements HealthCheck {

  private static final Read READ_LAST_EVENT =
      Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate();

  @Override
  public HealthCheck.Result run() {
    long first = log instanceof PostgresEventLog ? PostgresEventLog.FIRST_POSITION : 0;
    return new HealthCheck.Result(
        HealthCheck.Status.UP,
        Map.of("events", Math.max(0, log.read(READ_LAST_EVENT).last() + 1 - first)));
  }
}
