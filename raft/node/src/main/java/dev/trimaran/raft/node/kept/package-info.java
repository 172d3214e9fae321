/**
 * Operations on a log that is never compacted: sending old entries to followers, repairing damaged
 * segments from peers, and exporting and importing the log.
 */
@NullMarked
package dev.trimaran.raft.node.kept;

import org.jspecify.annotations.NullMarked;
