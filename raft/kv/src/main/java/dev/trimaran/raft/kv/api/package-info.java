/**
 * The etcd v3 gRPC services of one node. Requests are validated in the same order as in etcd, and
 * then handled according to their type:
 *
 * <ul>
 *   <li>A write is encoded and proposed to the Raft log. The reply is sent after it has been
 *       applied.
 *   <li>A linearizable read waits until this node has caught up with the leader's commit index, and
 *       then reads the local store.
 *   <li>A query for the remaining TTL of a lease is forwarded to the leader.
 * </ul>
 *
 * <p>Handlers never block. When an asynchronous operation finishes, the thread that finished it
 * also writes the reply. Large range reads and calls to the Lock and Election services run on a
 * virtual thread.
 *
 * <p>{@link dev.trimaran.raft.kv.api.KvApi} assembles the packages. An arrow points from a package
 * to the packages that it uses.
 *
 * <pre>
 *   auth, lock ──► keys, lease ──► quota ──┬─► call ──► reply, members ──► errors
 *   watch, admin ──────────────────────────┘
 * </pre>
 *
 * <p>See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.api;

import org.jspecify.annotations.NullMarked;
