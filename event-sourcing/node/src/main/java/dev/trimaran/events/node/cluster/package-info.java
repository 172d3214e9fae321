/**
 * Information about the other cluster members: their client addresses, which member is the leader,
 * and how much memory they have.
 */
@NullMarked
package dev.trimaran.events.node.cluster;

import org.jspecify.annotations.NullMarked;
