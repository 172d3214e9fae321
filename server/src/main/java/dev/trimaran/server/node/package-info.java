/**
 * Assembles each system from its libraries and connects it to real disks, sockets and clocks.
 *
 * <pre>
 *   RaftHost: data directory, peer connections
 *      ├── KvServer     Raft group ── KvMachine ── KvApi ── Ports (gRPC and HTTP)
 *      ├── EventServer  Raft group ── EventNode ── services ── Ports (gRPC and HTTP)
 *      └── CacheServer  CacheNode, and on a voter the Raft group of the cluster table
 * </pre>
 *
 * The <em>cluster table</em> records which cache nodes store which keys, and the cache nodes that
 * replicate this table are called <em>voters</em>. All Raft groups of a process share one {@code
 * RaftHost}.
 *
 * <p>A server starts its components in the order shown, from left to right. During shutdown, the
 * server first fails its readiness check and stops accepting calls, so that clients move to other
 * nodes. It then transfers leadership and closes its files. See {@code docs/internals/storage.md}
 * for the data directory.
 */
@NullMarked
package dev.trimaran.server.node;

import org.jspecify.annotations.NullMarked;
