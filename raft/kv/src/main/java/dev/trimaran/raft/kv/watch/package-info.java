/**
 * Watches, which stream changes to clients. Events are delivered in order and exactly once. The
 * events of one revision are never split across deliveries, so a client can resume from the last
 * revision that it received.
 *
 * <pre>
 *   applied batch ──► synced watches ── sink is full ──► unsynced watches ◄── revision log
 *                           ▲                                   │
 *                           └──────────── caught up ────────────┘
 * </pre>
 *
 * Each watch delivers its events to a <em>sink</em>, which is usually a gRPC stream. A
 * <em>synced</em> watch receives its events as commands are applied. A watch is <em>unsynced</em>
 * if it starts at a past revision or if its sink is full. An unsynced watch catches up by reading
 * the revision log in <em>slices</em> of limited size, so it delays a write by at most the time
 * needed for one slice. See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.watch;

import org.jspecify.annotations.NullMarked;
