/**
 * Repairs the index and the table while the node is running. A second state machine replays the log
 * from its first entry into a scratch table. It either indexes the events of one damaged segment,
 * or its table replaces the damaged table. The replay takes as much CPU time as starting the node
 * without a snapshot.
 */
@NullMarked
package dev.trimaran.events.node.repair;

import org.jspecify.annotations.NullMarked;
