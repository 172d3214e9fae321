/**
 * Consistent hashing: decides which nodes should store each key, so that few keys move when a node
 * joins or leaves.
 *
 * <p>With {@code hash(key) % nodes}, a fourth node would change the owner of three quarters of the
 * keys. Consistent hashing avoids that in two steps. First, a key hashes to a position on a ring,
 * which never depends on the nodes. Second, ranges of the ring are assigned to nodes, and a change
 * of the nodes reassigns only a few ranges.
 *
 * <p>The positions are the 16,384 slots of Redis Cluster, and the ranges are 256 <i>shards</i> of
 * 64 slots each ({@link dev.trimaran.cache.core.model.Slots}). This example has 12 shards with one
 * replica each, and shows the ring cut open at slot 0:
 *
 * <pre>{@code
 * key --CRC16--> slot --> shard --> nodes
 *
 * slot      0                                           16383
 * shard     | 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10| 11|
 * 3 nodes   | A | A | A | A | B | B | B | B | C | C | C | C |
 * D joins   | A | A | A | D | B | B | B | D | C | C | C | D |
 *                         ^               ^               ^  only these shards move
 * }</pre>
 *
 * <p><b>A shard is a virtual node.</b> If each node owned a single range, a new node would relieve
 * only its neighbor, and a failed node's whole load would fall on one neighbor. Each node therefore
 * appears on the ring many times, once for each of its shards. The classic algorithm (Karger et
 * al., STOC 1997) hashes these virtual nodes to random positions, which gives ranges of unequal
 * size. Here the ranges are fixed and equal, and only their owners change, as in strategy 3 of
 * Dynamo (DeCandia et al., SOSP 2007, section 6.2). A shard can then be replicated and moved as a
 * unit, and the shares of equal nodes differ by at most one shard. The price is that the assignment
 * must be stored, because it depends on the order in which the nodes joined.
 *
 * <p><b>When a node joins,</b> it takes replicas from the most loaded nodes until it has its share.
 * As the tenth of ten equal nodes, it receives 51 of the 512 replicas at a replication factor of 2,
 * and nothing moves between the other nine. When a node is removed, only its own replicas move.
 *
 * <p>Start with {@link dev.trimaran.cache.cluster.ring.HashRing}, which computes the assignment,
 * called the <i>plan</i>. It moves no data. The controller stores the plan in the {@link
 * dev.trimaran.cache.cluster.table.OwnershipTable}, and each primary then moves its shard toward
 * the plan ({@code replication.InSyncPolicy}). A failover does not change the plan: it promotes one
 * of the shard's in-sync replicas ({@code failover.Failover}).
 *
 * <p>See "Consistent hashing" in {@code docs/internals/cache-cluster.md}.
 */
@NullMarked
package dev.trimaran.cache.cluster.ring;

import org.jspecify.annotations.NullMarked;
