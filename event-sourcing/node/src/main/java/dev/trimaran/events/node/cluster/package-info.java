/**
 * Information about the other cluster members: their client addresses, which member is the leader,
 * and which command versions they can read.
 */
@NullMarked
package dev.trimaran.events.node.cluster;

import org.jspecify.annotations.NullMarked;
