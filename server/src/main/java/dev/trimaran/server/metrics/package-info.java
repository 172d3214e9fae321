/**
 * Prometheus metrics. The metrics are also exported under the names that etcd, redis_exporter and
 * KurrentDB use, so that existing dashboards and alerts keep working.
 *
 * <p>Some metrics differ from the originals of the same name.
 *
 * <p>{@code etcd_network_peer_*}: Traffic of all Raft groups on the node. The round-trip time comes
 * from a probe every 5 s, and includes the wait for the peer's Raft event loop.
 *
 * <p>{@code etcd_disk_backend_commit_duration_seconds}: Time to apply a batch of entries in memory,
 * because the store has no database file. Use {@code etcd_disk_wal_fsync_duration_seconds} to
 * detect a slow disk.
 *
 * <p>{@code redis_up}: 0 if the cache has stopped but the server process is still running. Use
 * Prometheus's {@code up} to detect a dead process.
 *
 * <p>{@code redis_*}: Values for this node. {@code redis_memory_max_bytes} is the memory limit in
 * effect, and is never 0.
 *
 * <p>{@code kurrentdb_checkpoints}: Raft log indexes instead of byte offsets. The {@code writer}
 * checkpoint is the last log index, {@code replication} is the commit index, and {@code chaser} is
 * the applied index.
 *
 * <p>{@code kurrentdb_io_events_total}: All events in the store, including events written before
 * the node started.
 *
 * <p>{@code kurrentdb_persistent_sub_*}: Reported only by the leader.
 */
@NullMarked
package dev.trimaran.server.metrics;

import org.jspecify.annotations.NullMarked;
