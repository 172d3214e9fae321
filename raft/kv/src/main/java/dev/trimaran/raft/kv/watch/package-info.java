/**
 * Watches, which stream changes to clients. Events are delivered in order and exactly once. The
 * events of one revision are never split across deliveries, so a client can resume from the last
 * revision that it received.
 *
 * <p>Each watch delivers its events to a <em>sink</em>, which is usually a gRPC stream. A watch is
 * in one of two states. A <em>synced</em> watch is up to date and receives its events as commands
 * are applied. An <em>unsynced</em> watch lags behind, because it started at a past revision or
 * because its sink was full. It reads the missed events from the store's revision log.
 *
 * <pre>
 *   synced ──── the sink is full ────► unsynced
 *      ▲                                  │
 *      └──── the watch has caught up ─────┘
 * </pre>
 *
 * <p>Unsynced watches read the revision log in portions of limited size, called <em>slices</em>. A
 * write therefore waits at most for one slice to be processed. See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.watch;

import org.jspecify.annotations.NullMarked;
