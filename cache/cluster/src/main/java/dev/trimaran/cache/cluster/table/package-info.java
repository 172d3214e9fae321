/**
 * The ownership table, which records the nodes of the cluster and the nodes of each shard.
 *
 * <pre>{@code
 * key --CRC16--> slot 0..16383 --> shard --> Row: epoch, primary, in-sync replica set
 *                                               \-> plan: the nodes that should store it
 * }</pre>
 *
 * <p>A row says where a shard is, and the plan says where it should be. The package {@code ring}
 * computes the plan. Each primary moves its shard towards the plan, one change of its row at a
 * time.
 *
 * <p>The table is the state of a small Raft group. Cached data never passes through it, and
 * requests for keys never wait for it. Every command is a compare-and-set whose proposer has
 * already made the decision. A later release can therefore decide differently, and still get the
 * same table when it replays an old log.
 *
 * <p>See docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.table;

import org.jspecify.annotations.NullMarked;
