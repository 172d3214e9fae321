/**
 * The replicated half of etcd's Auth API: users, roles and the permission checks.
 *
 * <p>Authentication and authorization happen in different places. The node that receives a request
 * verifies its token or certificate, which needs a clock and cryptography, and reduces it to a
 * {@code Caller}. Whether that caller may write is decided only when the command is applied. A
 * check at the receiving node would not be enough: the node may lag, and a revocation can enter the
 * log between the check and the write.
 *
 * <pre>
 *   log:    … │ revoke permission │ put, as alice │ …
 *                     │                  │
 *              AuthTransitions         Access ──► permission denied, on every node
 *                     ▼                  ▲
 *   AuthState 7 ──► AuthState 8 ─────────┴──► KvReader, for reads and watches
 * </pre>
 *
 * <p>An {@code AuthState} is immutable, so any thread can check a request without a lock. Changes
 * are rare, and copy one map. Each role keeps its permissions as merged ranges, and {@code Access}
 * walks through the ranges of the caller's roles. There is no cache for each user that could become
 * stale after a change or a snapshot, which is what went wrong in etcd#14571.
 *
 * <p>See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.auth;

import org.jspecify.annotations.NullMarked;
