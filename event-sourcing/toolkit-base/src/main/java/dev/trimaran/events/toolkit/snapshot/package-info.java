/**
 * Snapshots: saved copies of a stream's state. With a snapshot, a command does not have to read the
 * stream from its first event. A snapshot is only an optimization. The stream's events are read
 * instead if the snapshot is missing, is corrupt, has a different schema, or does not match the
 * stream.
 */
@NullMarked
package dev.trimaran.events.toolkit.snapshot;

import org.jspecify.annotations.NullMarked;
