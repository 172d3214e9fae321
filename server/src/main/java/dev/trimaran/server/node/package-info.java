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
 * All Raft groups of a process share one {@code RaftHost}. A server starts its parts from left to
 * right. During shutdown, it first fails its readiness check and stops accepting calls, so that
 * clients move to other nodes, and then transfers leadership and closes its files. See {@code
 * docs/internals/storage.md} for the data directory.
 */
@NullMarked
package dev.trimaran.server.node;

import org.jspecify.annotations.NullMarked;
