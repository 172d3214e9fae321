package dev.trimaran.events.toolkit.projection;

/**
 * An event that has failed in a projection, and waits for {@link Projector#retry} or {@link
 * Projector#skip}.
 *
 * <p>By default, the projection stops at the event, and each instance that becomes active tries it
 * again. A projection with partitions or {@linkplain Projection#independentStreams independent
 * streams} <em>quarantines</em> the event's stream instead: only that stream waits, and a new
 * instance tries the event only if it could not be read.
 *
 * @param revision the revision of the first waiting event, which is the event that failed
 * @param position the log position of that event
 * @param error a description of the failure
 */
public record Quarantined(String stream, long revision, long position, String error) {}
