/** Majority calculations for a set of voters, or for both sets of a joint configuration. */
@NullMarked
package dev.trimaran.raft.core.quorum;

import org.jspecify.annotations.NullMarked;
