/**
 * The etcd v3 gRPC services of one node.
 *
 * <pre>
 *   request ── validate (in etcd's order) ─┬─ write: encode once ── propose ── result ─┐
 *                                          ├─ read: readIndex ── the local store ──────┼─ reply
 *                                          └─ lease TTL: query the leader ─────────────┘
 * </pre>
 *
 * Handlers never block: the thread that completes the future of a call also writes the reply. Only
 * large range reads and calls to the Lock and Election services run on a virtual thread. Lock and
 * Election add no commands to the log. They are built on the KV and Lease services (see {@code
 * WaitQueue}). See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.api;

import org.jspecify.annotations.NullMarked;
