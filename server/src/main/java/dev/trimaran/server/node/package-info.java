/**
 * Assembles the key-value store, the event store and the cache from their libraries, and connects
 * them to real disks, sockets and clocks.
 *
 * <p>All Raft groups of a process share one {@code RaftHost}, which owns the data directory and the
 * connections to peers. The key-value store and the event store each run a Raft group. In a cache
 * cluster, some nodes (the <em>voters</em>) run a group that replicates the <em>cluster table</em>,
 * which records which nodes store which keys.
 *
 * <p>The two stores start their components in this order:
 *
 * <pre>
 *   KvServer:     state machine, Raft group, gRPC services, client ports
 *   EventServer:  event node with its Raft group, gRPC services, client ports
 * </pre>
 *
 * <p>During shutdown, a server first fails its readiness check and stops accepting calls, so that
 * clients move to other nodes. It then transfers leadership and closes its files. See {@code
 * docs/internals/storage.md} for the layout of the data directory.
 */
@NullMarked
package dev.trimaran.server.node;

import org.jspecify.annotations.NullMarked;
