/**
 * Checks whether a history is linearizable, that is, whether it could have been produced by a
 * single server that executes one operation at a time (Herlihy and Wing 1990).
 *
 * <p>For each key, {@code Search} looks for an order of the operations that explains all responses.
 * If there is no such order, {@code Shrinker} reduces the history to a small counterexample. If the
 * search exceeds its time or memory budget, the verdict is unknown.
 *
 * <pre>
 *   History ── split by key ── Search ─┬─ order found ───────────────── Verdict.Legal
 *                                      ├─ no order exists ── Shrinker ── Verdict.Illegal
 *                                      └─ budget exceeded ───────────── Verdict.Unknown
 * </pre>
 *
 * <p>The search uses the algorithm of Wing and Gong with two optimizations from Lowe ("Testing for
 * linearizability", 2017): memoization of search states and just-in-time linearization. An
 * operation is <em>closed</em> if its client received a response, and <em>open</em> if its outcome
 * is unknown. A valid order must contain every closed operation and may contain any of the open
 * ones.
 */
@NullMarked
package dev.trimaran.chaos.linearizability;

import org.jspecify.annotations.NullMarked;
