/**
 * The etcd v3 gRPC services over one node.
 *
 * <pre>
 *   request ── checks (as etcd orders them) ─┬─ write: encode once ── propose ── result ─┐
 *                                            ├─ read: readIndex ── the local store ──────┼─ reply
 *                                            └─ lease clock: ask the leader ─────────────┘
 * </pre>
 *
 * <p>Handlers never block: the thread that completes the future of a call also writes the reply.
 * Only long ranges and the calls of the Lock and Election services run on a virtual thread. Those
 * two services have no command of their own: they are clients of the others (see {@code
 * WaitQueue}).
 */
@NullMarked
package dev.trimaran.raft.kv.api;

import org.jspecify.annotations.NullMarked;
