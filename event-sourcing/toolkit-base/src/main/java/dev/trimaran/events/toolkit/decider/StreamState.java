package dev.trimaran.events.toolkit.decider;

/**
 * The state of a stream, and the revision that it reflects.
 *
 * @param revision the revision of the stream's last event, or -1 if the stream has no events
 */
public record StreamState<S>(S state, long revision) {}
