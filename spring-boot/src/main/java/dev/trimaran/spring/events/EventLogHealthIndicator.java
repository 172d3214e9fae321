package dev.trimaran.spring.events;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Read;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports an event log as up if an up-to-date read of its last position succeeds. In a cluster,
 * this requires a majority of the nodes.
 */
final class EventLogHealthIndicator extends AbstractHealthIndicator {

  private static final Read LAST = Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate();

  private final EventLog log;

  EventLogHealthIndicator(EventLog log) {
    super("the event log cannot be read");
    this.log = log;
  }

  @Override
  protected void doHealthCheck(Health.Builder health) {
    health.up().withDetail("events", log.read(LAST).last() + 1);
  }
}
