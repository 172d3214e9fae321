/**
 * Replicates shards: streams effects, counts acknowledgements, resyncs replicas, and changes
 * in-sync replica sets.
 *
 * <pre>{@code
 * engine --> Units --> Link ----------> ReplicaReceiver --> ReplicaStore --> engine
 *              |        ^                      |                 |
 *          Primaries--Resync             ReplicaReports    Backlog, append-only log
 *              ^                               |
 *              +-------acknowledgements--------+
 * }</pre>
 *
 * <p>All the effects of one request on a shard form a <i>unit</i>. A unit has a version and names
 * the previous version, and a replica applies it only on top of that version. Each version is
 * written by exactly one primary, so two complete replicas with the same last version have the same
 * entries.
 *
 * <p>A replica that has fallen behind receives the missing units from the {@link
 * dev.trimaran.cache.cluster.replication.Backlog}. If the backlog no longer has them, the replica
 * leaves the in-sync replica set and is rebuilt by a {@link
 * dev.trimaran.cache.cluster.replication.Resync}. Data moves between nodes in the same way.
 *
 * <p>See docs/internals/cache-cluster.md.
 */
@NullMarked
package dev.trimaran.cache.cluster.replication;

import org.jspecify.annotations.NullMarked;
