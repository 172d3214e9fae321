/**
 * The decisions of the node that leads the table's Raft group: takeovers, and the plan.
 *
 * <pre>{@code
 * a copy misses its primary --> fence the members --> name the most advanced --> SetRows
 * nodes join or leave --------> Allocator ---------------------------------------> SetPlan
 * }</pre>
 *
 * <p>The controller keeps nothing that the table lacks, and its commands compare before they set.
 * So it may die at any moment, and two that act at once do no harm.
 */
@NullMarked
package dev.trimaran.cache.cluster.failover;

import org.jspecify.annotations.NullMarked;
