package dev.trimaran.events.toolkit.projection;

/**
 * A stream that a projection has suspended because one of the stream's events failed. That event
 * and all later events of the stream wait for {@link Projector#retry} or {@link Projector#skip},
 * while other streams continue. If the event could not be read, each instance that becomes active
 * also tries it once.
 *
 * @param revision the revision of the first waiting event, which is the event that failed
 * @param position the log position of that event
 * @param error a description of the failure
 */
public record Quarantined(String stream, long revision, long position, String error) {}
