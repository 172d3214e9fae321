/**
 * Snapshot files. A snapshot is written in the background while the log continues to grow, and is
 * transferred from leader to follower in chunks. The file is written under a temporary name and
 * renamed once it is durable, so a file with its final name is always complete. Temporary files are
 * deleted at startup. See {@code docs/internals/storage.md}.
 */
@NullMarked
package dev.trimaran.raft.node.snapshot;

import org.jspecify.annotations.NullMarked;
