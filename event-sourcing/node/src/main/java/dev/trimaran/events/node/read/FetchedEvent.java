package dev.trimaran.events.node.read;

import dev.trimaran.events.core.model.RecordedEvent;

/**
 * An event that was read from the log.
 *
 * @param scavenged whether a scavenge (the cleanup of deleted events) has selected the event; such
 *     an event must not be returned to readers
 */
record FetchedEvent(RecordedEvent event, boolean scavenged) {}
