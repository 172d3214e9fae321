/**
 * Runs the event store as the state machine of a Raft group, and saves and restores its snapshots.
 */
@NullMarked
package dev.trimaran.events.node.machine;

import org.jspecify.annotations.NullMarked;
