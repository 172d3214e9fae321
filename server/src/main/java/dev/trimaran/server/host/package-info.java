/**
 * Connects the Raft groups of a server to real disks, sockets and clocks.
 *
 * <p>All groups of a process share one {@code RaftHost}, which owns the data directory and the
 * connections to peers. See {@code docs/internals/storage.md} for the layout of the data directory.
 */
@NullMarked
package dev.trimaran.server.host;

import org.jspecify.annotations.NullMarked;
