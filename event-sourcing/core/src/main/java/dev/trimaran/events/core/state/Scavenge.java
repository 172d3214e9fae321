package dev.trimaran.events.core.state;

import dev.trimaran.events.core.model.ScavengePoint;
import dev.trimaran.events.core.stream.ScavengedEvents;

/**
 * The latest scavenge (cleanup of deleted and expired events) recorded in the log. The value is
 * identical on all nodes that have applied the same entries.
 *
 * @param removed the events that this scavenge and earlier scavenges remove
 */
public record Scavenge(ScavengePoint point, ScavengedEvents removed) {}
