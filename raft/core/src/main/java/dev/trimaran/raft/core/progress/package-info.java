/**
 * The leader's record of each follower: how far its log matches, and which requests are in flight.
 */
@NullMarked
package dev.trimaran.raft.core.progress;

import org.jspecify.annotations.NullMarked;
