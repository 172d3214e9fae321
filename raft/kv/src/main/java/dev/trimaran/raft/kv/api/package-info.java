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
 * virtual thread. Those two services have no log commands of their own, because they are built on
 * the KV and Lease services (see {@code WaitQueue}). See {@code docs/internals/mvcc.md}.
 *
 * <h2>Authentication</h2>
 *
 * <p>Identity and permission are decided in different places. The node that receives a call finds
 * out who is calling, because only that node sees the token and the certificate. Whether the caller
 * may access a key is decided where the key is accessed, because a check at any earlier point could
 * be overtaken by a revocation.
 *
 * <pre>{@code
 * token or certificate
 *         |
 *     AuthGuard      identifies the caller and applies MethodPermission, the table of all methods
 *         |
 *         +-- write  the command names the caller; the state machine checks it in log order
 *         +-- read   checked after the read index, so a lagging node grants nothing revoked
 *         +-- wait   watches, locks and keep-alives are checked again after every auth change
 * }</pre>
 *
 * <p>A token is signed with a replicated key instead of being stored, so a login writes nothing to
 * the log and the token is valid at every node. See {@code docs/raft/authentication.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.api;

import org.jspecify.annotations.NullMarked;
