package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports an event log as healthy if its last position can be read with an up-to-date
 * (linearizable) read. In a cluster, such a read succeeds only if a majority of the nodes is
 * available.
 */
final class EventLogHealth extends AbstractHealthIndicator {
  private static final Read READ_LAST_EVENT =
      Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate();

  private final EventLog log;

  EventLogHealth(EventLog log) {
    this.log = log;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    long first = log instanceof PostgresEventLog ? PostgresEventLog.FIRST_POSITION : 0;
    health.up().withDetail("events", Math.max(0, log.read(READ_LAST_EVENT).last() + 1 - first));
  }
}
