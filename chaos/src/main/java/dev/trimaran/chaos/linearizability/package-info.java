/**
 * Checks whether a history is linearizable, that is, whether a single copy of the data that
 * executes one operation at a time could have produced it (Herlihy and Wing 1990).
 *
 * <pre>
 *   History ── split by key ── Search ─┬─ order found ───────────────── Verdict.Legal
 *                                      ├─ no order exists ── Shrinker ── Verdict.Illegal
 *                                      └─ budget exceeded ───────────── Verdict.Unknown
 * </pre>
 *
 * <p>The checker uses the search algorithm of Wing and Gong, with Lowe's memoization of
 * configurations and just-in-time linearization ("Testing for linearizability", 2017). An operation
 * is <em>closed</em> if its client received a response, and <em>open</em> if its outcome is
 * unknown. A valid order must contain every closed operation and may contain any of the open ones.
 */
@NullMarked
package dev.trimaran.chaos.linearizability;

import org.jspecify.annotations.NullMarked;
