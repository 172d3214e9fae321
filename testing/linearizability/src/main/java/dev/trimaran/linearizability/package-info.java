/**
 * Checks whether concurrent calls are linearizable, that is, whether a single server that executes
 * one call at a time could have returned the same results (Herlihy and Wing 1990).
 *
 * <p>A {@link dev.trimaran.linearizability.Recorder} records the calls, a {@link
 * dev.trimaran.linearizability.Model} defines the correct results, and a {@link
 * dev.trimaran.linearizability.Checker} compares the two. See {@code
 * docs/testing/linearizability.md} for an example.
 *
 * <pre>
 *   history ── split by key ── Search ─┬─ order found ───────────────── Verdict.Linearizable
 *                                      ├─ no order exists ── Shrinker ── Verdict.Violation
 *                                      └─ limit exceeded ────────────── Verdict.Inconclusive
 * </pre>
 *
 * <p>The search uses the algorithm of Wing and Gong with two optimizations from Lowe ("Testing for
 * linearizability", 2017): memoization of search states and just-in-time linearization. A call is
 * <em>closed</em> if it returned a result, and <em>open</em> if its outcome is unknown. A valid
 * order must contain every closed call and may contain any of the open calls.
 */
@NullMarked
package dev.trimaran.linearizability;

import org.jspecify.annotations.NullMarked;
