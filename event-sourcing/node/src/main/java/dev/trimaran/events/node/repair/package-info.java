/**
 * Repairs the index while the node is running. When an index segment file is corrupt, a second
 * state machine replays the log from its first entry and indexes only the events of that segment.
 * The replay takes as much CPU time as starting the node without a snapshot, and needs memory for a
 * second copy of the state of all streams.
 */
@NullMarked
package dev.trimaran.events.node.repair;

import org.jspecify.annotations.NullMarked;
