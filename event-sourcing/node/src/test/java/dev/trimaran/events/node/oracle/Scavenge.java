package dev.trimaran.events.node.oracle;

import dev.trimaran.events.core.model.ScavengePoint;

/**
 * The latest scavenge (cleanup of deleted and expired events) recorded in the log. The value is
 * identical on all nodes that have applied the same entries.
 *
 * @param removed the events that this scavenge and earlier scavenges remove
 */
record Scavenge(ScavengePoint point, ScavengedEvents removed) {}
