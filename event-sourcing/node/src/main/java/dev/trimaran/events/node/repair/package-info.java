/**
 * Repairs the index while the node is running. When a segment file is corrupt, a second state
 * machine replays the log from its first entry and keeps only the events of that segment. This
 * takes as much CPU time as a start without a checkpoint, and needs memory for a second copy of the
 * stream heads.
 */
@NullMarked
package dev.trimaran.events.node.repair;

import org.jspecify.annotations.NullMarked;
