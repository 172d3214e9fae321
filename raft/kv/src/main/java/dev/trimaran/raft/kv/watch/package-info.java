/**
 * Watches. Events are delivered in order, exactly once, and one or more whole revisions at a time,
 * so a client can resume from the last revision that it received.
 *
 * <pre>
 *   applied batch ──► synced watches ── sink is full ──► unsynced watches ◄── revision log
 *                           ▲                                   │
 *                           └──────────── caught up ────────────┘
 * </pre>
 *
 * A <em>synced</em> watch receives its events as batches are applied. A watch that starts in the
 * past, or whose sink is full, is <em>unsynced</em>. It catches up from the revision log in slices,
 * so it delays a write by at most one slice. See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.watch;

import org.jspecify.annotations.NullMarked;
