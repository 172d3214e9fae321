package dev.trimaran.events.core.codec;

import dev.trimaran.events.core.model.ProposedEvent;

/**
 * An event as it is stored in the log command that appended it.
 *
 * @param created the creation time, in milliseconds since 1970
 * @param scavenged whether a scavenge (the cleanup of deleted events) removed the event's data and
 *     metadata
 */
public record StoredEvent(String stream, long created, ProposedEvent event, boolean scavenged) {}
