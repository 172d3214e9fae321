/**
 * A model of the replication protocol for one shard, small enough for an exhaustive search.
 *
 * <pre>
 *              ownership table: epoch, primary, in-sync replica set
 *               ^    |                      ^
 *     proposes  |    | reads                | appoints the most advanced replica
 *               |    v                      |
 *   client --> primary                  controller
 *               |    ^                      |
 *      effects, |    | acknowledgments      | fences
 *      resyncs  v    |                      |
 *              replicas &lt;-------------------+
 * </pre>
 *
 * <p>Safety depends on quorum intersection. A write is acknowledged when a quorum of the in-sync
 * set has stored it. A failover fences at least one member of every quorum, and appoints the most
 * advanced fenced member. All other rules preserve that intersection while in-sync replica sets
 * change, processes restart and frames are delayed.
 *
 * <p>A {@code ModelState} is immutable, and a rule yields all steps that are possible in a state.
 * Read the rules in this order: {@code WritingRules}, {@code FailoverRules}, {@code SetRules},
 * {@code ResyncRules}, {@code ReadingRules}. {@code ModelSearch} takes steps at random or in every
 * order, and {@code ModelInvariants} checks each state. Each {@code ModelBug} disables one rule,
 * and the search then prints the trace of a lost write or a stale read.
 *
 * <p>The model has no clock. A failover or the removal of a replica can happen at any time, so
 * safety cannot depend on a timeout. The model omits keys and ranges, disks, the consistency levels
 * ONE and ALL, lease-based reads, and recovery after a quorum has failed. It checks safety, not
 * liveness.
 *
 * <p>See docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.proof;

import org.jspecify.annotations.NullMarked;
