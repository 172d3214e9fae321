package dev.trimaran.server.metrics;

import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.kv.api.KvApi;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.NodeMetrics;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The metrics of a key-value store. Each value is read at scrape time. */
public final class KvMetrics {

  private PrometheusRegistry registry = new PrometheusRegistry();
  private final Sources sources;
  private final String version;

  /**
   * The objects from which the metric values are read.
   *
   * @param quotaBytes the store size at which writes are rejected
   */
  public record Sources(RaftNode node, KvReader reader, KvApi api, long quotaBytes) {}

  public KvMetrics(Sources sources, String version) {
    this.sources = sources;
    this.version = version;
  }

  /** Registers all metrics. */
  public void register(PrometheusRegistry target) {
    registry = target;
    register();
  }

  private void register() {
    registerServerMetrics();
    registerStoreMetrics();
    registry.register((MultiCollector) this::syncHistogram);
    registerOperationMetrics();
    label(
        "etcd_server_version",
        "Version of etcd that this server is compatible with",
        "server_version",
        version);
    String cluster = version.substring(0, version.lastIndexOf('.'));
    label(
        "etcd_cluster_version",
        "Major and minor version of etcd that the cluster is compatible with",
        "cluster_version",
        cluster);
    String id = Long.toHexString(sources.node().view().self().value());
    label("etcd_server_id", "Member ID of this node", "server_id", id);
  }

  /** Registers a gauge that is always 1 and carries its information in a label. */
  private void label(String name, String help, String label, String value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help + "; always 1.")
        .labelNames(label)
        .callback(callback -> callback.call(1, value))
        .register(registry);
  }

  private void registerOperationMetrics() {
    // etcd 3.4 exports these three counters under both prefixes. Later versions use only the
    // shorter prefix.
    for (String prefix : List.of("etcd_mvcc_", "etcd_debugging_mvcc_")) {
      counter(prefix + "put", "Puts applied.", Counter.PUTS);
      counter(prefix + "delete", "Deletes applied.", Counter.DELETES);
      counter(prefix + "range", "Ranges read.", Counter.RANGES);
    }
    counter("etcd_debugging_mvcc_events", "Events sent to watches.", Counter.WATCH_EVENTS);
    counter("etcd_debugging_lease_granted", "Leases granted.", Counter.LEASES_GRANTED);
    counter("etcd_debugging_lease_revoked", "Leases revoked or expired.", Counter.LEASES_REVOKED);
    counter(
        "etcd_debugging_lease_renewed",
        "Lease renewals handled while this node was the leader.",
        Counter.LEASES_RENEWED);
    counter(
        "etcd_debugging_server_lease_expired",
        "Leases that expired while this node was the leader.",
        Counter.LEASES_EXPIRED);
  }

  private void counter(String name, String help, Counter counter) {
    counter(name, help, s -> s.reader().counters().get(counter));
  }

  private void registerServerMetrics() {
    gauge(
        "etcd_server_has_leader",
        "Whether a leader is known, 1 or 0.",
        s -> s.node().view().leader() == null ? 0 : 1);
    gauge(
        "etcd_server_is_leader",
        "Whether this node is the leader, 1 or 0.",
        s -> s.node().view().role() == Role.LEADER ? 1 : 0);
    gauge(
        "etcd_server_is_learner",
        "Whether this node is a learner, 1 or 0.",
        s -> s.api().members().isLearner() ? 1 : 0);
    counter(
        "etcd_server_leader_changes_seen",
        "Leader changes observed.",
        s -> s.node().metrics().leaderChanges());
    // etcd exports the next two metrics as gauges, although their names end in _total.
    gauge(
        "etcd_server_proposals_committed_total",
        "Index of the last committed entry.",
        s -> s.node().view().committed());
    gauge(
        "etcd_server_proposals_applied_total",
        "Index of the last applied entry.",
        s -> s.node().applied());
    gauge(
        "etcd_server_proposals_pending",
        "Proposals submitted on this node that are still pending.",
        s -> s.node().metrics().pending());
    counter(
        "etcd_server_proposals_failed",
        "Proposals submitted on this node that were abandoned or have an unknown outcome.",
        s -> s.node().metrics().failed());
    counter(
        "trimaran_proposals",
        "Proposals accepted by this node.",
        s -> s.node().metrics().proposals());
    counter(
        "trimaran_proposals_refused",
        "Proposals rejected because the node was overloaded.",
        s -> s.node().metrics().refused());
    counter("trimaran_reads", "Linearizable reads requested.", s -> s.node().metrics().reads());
    gauge(
        "trimaran_disk_full",
        "Whether writes are rejected because the disk is nearly full, 1 or 0.",
        s -> s.node().isDiskFull() ? 1 : 0);
    gauge("trimaran_raft_term", "Current Raft term.", s -> s.node().view().term());
    gauge(
        "trimaran_inbox_depth",
        "Inputs waiting in the Raft node's inbox.",
        s -> s.node().metrics().inboxDepth());
    counter(
        "trimaran_frames_dropped",
        "Frames from peers that were dropped because they were malformed or the inbox was full.",
        s -> s.node().metrics().framesDropped());
    counter(
        "trimaran_snapshots_taken",
        "Snapshots taken by this node.",
        s -> s.node().metrics().snapshotsTaken());
    counter(
        "trimaran_snapshots_installed",
        "Snapshots received from a leader.",
        s -> s.node().metrics().snapshotsInstalled());
  }

  private void registerStoreMetrics() {
    gauge(
        "etcd_server_quota_backend_bytes",
        "Store size at which writes are rejected, in bytes.",
        Sources::quotaBytes);
    gauge(
        "etcd_mvcc_db_total_size_in_bytes",
        "Size of the stored keys and values, in bytes.",
        s -> s.reader().reportedSizeBytes());
    gauge(
        "etcd_mvcc_db_total_size_in_use_in_bytes",
        "Size of the stored keys and values, in bytes.",
        s -> s.reader().reportedSizeBytes());
    gauge(
        "etcd_debugging_mvcc_db_total_size_in_bytes",
        "Size of the stored keys and values, in bytes.",
        s -> s.reader().reportedSizeBytes());
    gauge("etcd_debugging_mvcc_keys_total", "Number of live keys.", s -> s.reader().keyCount());
    gauge(
        "etcd_debugging_mvcc_current_revision",
        "Current revision of the store.",
        s -> s.reader().revision());
    gauge(
        "etcd_debugging_mvcc_compact_revision",
        "Revision of the last compaction, or -1 if there was none.",
        s -> s.reader().compactedRevision());
    gauge(
        "etcd_debugging_mvcc_watch_stream_total",
        "Open watch streams.",
        s -> s.api().watchStreams());
    gauge("etcd_debugging_mvcc_watcher_total", "Number of watches.", s -> s.api().watchCounts()[0]);
    gauge(
        "etcd_debugging_mvcc_slow_watcher_total",
        "Number of watches that lag behind the store.",
        s -> s.api().watchCounts()[1]);
    gauge("trimaran_alarms", "Number of active alarms.", s -> s.reader().alarms().size());
  }

  private void gauge(String name, String help, ToDoubleFunction<Sources> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsDouble(sources)))
        .register(registry);
  }

  private void counter(String name, String help, ToDoubleFunction<Sources> value) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsDouble(sources)))
        .register(registry);
  }

  /** Exports the histogram of fsync durations, using the same buckets as the Raft node. */
  private MetricSnapshots syncHistogram() {
    NodeMetrics metrics = sources.node().metrics();
    Samples samples = new Samples("etcd_disk_");
    samples.histogram(
        "wal_fsync_duration_seconds",
        "Time to write and fsync a batch of log entries, in seconds.",
        new Samples.Buckets(
            metrics.syncMicrosBounds(), metrics.syncCounts(), metrics.syncTotalNanos()));
    return samples.all();
  }
}
