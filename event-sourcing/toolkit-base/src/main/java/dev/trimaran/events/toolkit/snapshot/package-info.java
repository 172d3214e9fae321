/**
 * Snapshots: saved copies of a stream's state. With a snapshot, a command does not have to read the
 * stream from its first event. While the events exist, a snapshot is only an optimization, and is
 * ignored in case of doubt. Once they are gone, the snapshot is their only copy: it is used, or the
 * read fails until the application recovers it.
 *
 * <p>{@code SnapshotSession} makes that choice. {@code Provenance} says how a snapshot was built,
 * and {@code TruncatedStream} whether it is an only copy. {@code CommandHistory} recognizes the
 * commands before a snapshot, and {@code StateSubjects} makes a snapshot erasable. See {@code
 * docs/internals/toolkit.md}.
 */
@NullMarked
package dev.trimaran.events.toolkit.snapshot;

import org.jspecify.annotations.NullMarked;
