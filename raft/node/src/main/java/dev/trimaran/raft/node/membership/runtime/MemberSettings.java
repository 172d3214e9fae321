package dev.trimaran.raft.node.membership.runtime;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.membership.rules.GroupNames;
import java.time.Duration;
import java.util.Set;

/**
 * The facts about this node that do not change while it runs.
 *
 * @param name the name to report, or empty to keep the listed name
 * @param groups the groups that this node runs, without the list's own group
 * @param storedGroups the groups that had files on this node when it started
 * @param bugs the planted bugs; empty except in tests
 */
public record MemberSettings(
    NodeId self,
    String name,
    Set<Long> groups,
    Set<Long> storedGroups,
    GroupNames groupNames,
    Duration electionTimeout,
    GroupLog logger,
    Set<PlantedBug> bugs) {

  /**
   * Returns the time between two comparisons of the list with this node's state, while they differ.
   */
  Duration checkInterval() {
    return electionTimeout.dividedBy(10);
  }
}
