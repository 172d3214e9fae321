/**
 * Snapshots of decider state, which avoid reading a stream from its first event for every command.
 * A snapshot is only an optimization. If it is missing or corrupt, has a different schema, or does
 * not match the stream's events, the events are read instead.
 */
@NullMarked
package dev.trimaran.events.toolkit.snapshot;

import org.jspecify.annotations.NullMarked;
