/**
 * A model of one virtual node: the rules by which it keeps acknowledged writes, small enough to
 * read in one sitting and to search completely.
 *
 * <pre>
 *              ownership table: epoch, primary, in-sync set
 *               ^    |                      ^
 *         asks  |    | learns               | names the most advanced
 *               |    v                      |
 *   client --> primary                  controller
 *               |    ^                      |
 *      effects, |    | acknowledgements     | fences
 *      resyncs  v    |                      |
 *               copies &lt;--------------------+
 * </pre>
 *
 * <p>All rests on one overlap. A write is acknowledged when a quorum of the in-sync set has it. A
 * takeover fences so many members that each quorum has one of them, and names the most advanced.
 * Each other rule keeps that overlap true while sets change, processes restart and frames come
 * late.
 *
 * <p>A {@code ModelState} never changes. A rule yields all steps that are possible in a state. Read
 * the rules in this order: {@code WritingRules}, {@code TakeoverRules}, {@code SetRules}, {@code
 * ResyncRules}, {@code ReadingRules}. {@code ModelSearch} takes the steps at random, or in every
 * order, and {@code ModelInvariants} judges each state. Each {@code ModelBug} leaves one rule out,
 * and the search then prints the story of a lost write or a stale read.
 *
 * <p>The model has no clock: the controller may take over and a primary may drop a copy at any
 * moment, so no timeout can be wrong. It leaves out keys and ranges, disks, the levels ONE and ALL,
 * reads without a round, and the case that too few members of a set are left to be fenced. It shows
 * that nothing bad happens, not that anything good does.
 *
 * <p>More in docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.proof;

import org.jspecify.annotations.NullMarked;
