/**
 * The leader's replication state for each follower: up to which index the follower's log matches
 * the leader's, and which requests are in flight.
 */
@NullMarked
package dev.trimaran.raft.core.progress;

import org.jspecify.annotations.NullMarked;
