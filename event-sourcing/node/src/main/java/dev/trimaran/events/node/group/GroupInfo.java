package dev.trimaran.events.node.group;

import dev.trimaran.events.core.group.GroupStatistics;
import java.util.Map;

/**
 * The state of a group at one moment.
 *
 * @param hasCheckpoint whether the group has stored one; until then the statistics name the place
 *     before its start
 * @param last the last place that exists in what the group reads; -1: none
 * @param consumers their identities, by the numbers in the statistics
 */
public record GroupInfo(
    GroupDefinition definition,
    GroupStatistics statistics,
    boolean hasCheckpoint,
    long last,
    Map<Long, GroupConsumer.Identity> consumers) {
  public GroupInfo {
    consumers = Map.copyOf(consumers);
  }
}
