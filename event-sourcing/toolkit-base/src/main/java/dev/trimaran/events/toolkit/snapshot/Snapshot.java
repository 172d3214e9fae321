package dev.trimaran.events.toolkit.snapshot;

import java.util.UUID;

/**
 * The state of a stream at a given revision.
 *
 * @param revision the revision of the last event included in the state
 * @param event the id of that event; if the stream has a different event at this revision, the
 *     snapshot is invalid
 * @param position the log position of that event
 * @hidden for the toolkit's own packages
 */
public record Snapshot<S>(S state, long revision, UUID event, long position) {}
