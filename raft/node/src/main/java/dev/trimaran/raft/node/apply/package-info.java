/**
 * Applies committed entries to the state machine, exactly once for each command, and completes the
 * requests that wait for them.
 */
@NullMarked
package dev.trimaran.raft.node.apply;

import org.jspecify.annotations.NullMarked;
