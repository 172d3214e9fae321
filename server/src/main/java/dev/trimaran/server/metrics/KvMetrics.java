package dev.trimaran.server.metrics;

import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.kv.api.KvApi;
import dev.trimaran.raft.kv.machine.KvReader;
import dev.trimaran.raft.kv.model.KvCounters.Counter;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.NodeMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;

/**
 * The metrics of a key-value store. Each value is read at scrape time.
 *
 * @param quotaBytes the store size at which writes are rejected
 * @param version the version of etcd that the server reports
 */
public record KvMetrics(RaftNode node, KvReader reader, KvApi api, long quotaBytes, String version)
    implements MultiCollector {

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("");
    View view = node.view();
    NodeMetrics raft = node.metrics();
    addServer(samples, view, raft);
    addStore(samples);
    addOperations(samples);
    addSyncHistogram(samples, raft);
    addInfo(
        samples, "server_version", "Version of etcd that this server is compatible with", version);
    addInfo(
        samples,
        "cluster_version",
        "Major and minor version of etcd that the cluster is compatible with",
        version.substring(0, version.lastIndexOf('.')));
    addInfo(samples, "server_id", "Member ID of this node", Long.toHexString(view.self().value()));
    return samples.all();
  }

  /** Adds a gauge that is always 1 and carries its information in a label of the same name. */
  private static void addInfo(Samples samples, String name, String help, String value) {
    samples.gauge("etcd_" + name, help + "; always 1.", 1, name, value);
  }

  private void addOperations(Samples samples) {
    var counters = reader.counters();
    // etcd 3.4 exports these three counters under both prefixes. Later versions use only the
    // shorter prefix.
    for (String prefix : List.of("etcd_mvcc_", "etcd_debugging_mvcc_")) {
      samples.counter(prefix + "put", "Puts applied.", counters.get(Counter.PUTS));
      samples.counter(prefix + "delete", "Deletes applied.", counters.get(Counter.DELETES));
      samples.counter(prefix + "range", "Ranges read.", counters.get(Counter.RANGES));
    }
    samples.counter(
        "etcd_debugging_mvcc_events",
        "Events sent to watches.",
        counters.get(Counter.WATCH_EVENTS));
    samples.counter(
        "etcd_debugging_lease_granted", "Leases granted.", counters.get(Counter.LEASES_GRANTED));
    samples.counter(
        "etcd_debugging_lease_revoked",
        "Leases revoked or expired.",
        counters.get(Counter.LEASES_REVOKED));
    samples.counter(
        "etcd_debugging_lease_renewed",
        "Lease renewals handled while this node was the leader.",
        counters.get(Counter.LEASES_RENEWED));
    samples.counter(
        "etcd_debugging_server_lease_expired",
        "Leases that expired while this node was the leader.",
        counters.get(Counter.LEASES_EXPIRED));
  }

  private void addServer(Samples samples, View view, NodeMetrics raft) {
    samples.gauge(
        "etcd_server_has_leader",
        "Whether a leader is known, 1 or 0.",
        view.leader() == null ? 0 : 1);
    samples.gauge(
        "etcd_server_is_leader",
        "Whether this node is the leader, 1 or 0.",
        view.role() == Role.LEADER ? 1 : 0);
    samples.gauge(
        "etcd_server_is_learner",
        "Whether this node is a learner, 1 or 0.",
        api.members().isLearner() ? 1 : 0);
    samples.counter(
        "etcd_server_leader_changes_seen", "Leader changes observed.", raft.leaderChanges());
    // etcd exports the next two metrics as gauges, although their names end in _total.
    samples.gauge(
        "etcd_server_proposals_committed_total",
        "Index of the last committed entry.",
        view.committed());
    samples.gauge(
        "etcd_server_proposals_applied_total", "Index of the last applied entry.", node.applied());
    samples.gauge(
        "etcd_server_proposals_pending",
        "Proposals submitted on this node that are still pending.",
        raft.pending());
    samples.counter(
        "etcd_server_proposals_failed",
        "Proposals submitted on this node that were abandoned or have an unknown outcome.",
        raft.failed());
    samples.counter("trimaran_proposals", "Proposals accepted by this node.", raft.proposals());
    samples.counter(
        "trimaran_proposals_refused",
        "Proposals rejected because the node was overloaded.",
        raft.refused());
    samples.counter("trimaran_reads", "Linearizable reads requested.", raft.reads());
    samples.gauge(
        "trimaran_disk_full",
        "Whether writes are rejected because the disk is nearly full, 1 or 0.",
        node.isDiskFull() ? 1 : 0);
    samples.gauge("trimaran_raft_term", "Current Raft term.", view.term());
    samples.gauge(
        "trimaran_inbox_depth", "Inputs waiting in the Raft node's inbox.", raft.inboxDepth());
    samples.counter(
        "trimaran_frames_dropped",
        "Frames from peers that were dropped because they were malformed or the inbox was full.",
        raft.framesDropped());
    samples.counter(
        "trimaran_snapshots_taken", "Snapshots taken by this node.", raft.snapshotsTaken());
    samples.counter(
        "trimaran_snapshots_installed",
        "Snapshots received from a leader.",
        raft.snapshotsInstalled());
  }

  private void addStore(Samples samples) {
    samples.gauge(
        "etcd_server_quota_backend_bytes",
        "Store size at which writes are rejected, in bytes.",
        quotaBytes);
    String sizeHelp = "Size of the stored keys and values, in bytes.";
    long size = reader.reportedSizeBytes();
    samples.gauge("etcd_mvcc_db_total_size_in_bytes", sizeHelp, size);
    samples.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", sizeHelp, size);
    samples.gauge("etcd_debugging_mvcc_db_total_size_in_bytes", sizeHelp, size);
    samples.gauge("etcd_debugging_mvcc_keys_total", "Number of live keys.", reader.keyCount());
    samples.gauge(
        "etcd_debugging_mvcc_current_revision",
        "Current revision of the store.",
        reader.revision());
    samples.gauge(
        "etcd_debugging_mvcc_compact_revision",
        "Revision of the last compaction, or -1 if there was none.",
        reader.compactedRevision());
    samples.gauge(
        "etcd_debugging_mvcc_watch_stream_total", "Open watch streams.", api.watchStreams());
    samples.gauge("etcd_debugging_mvcc_watcher_total", "Number of watches.", api.watchCounts()[0]);
    samples.gauge(
        "etcd_debugging_mvcc_slow_watcher_total",
        "Number of watches that lag behind the store.",
        api.watchCounts()[1]);
    samples.gauge("trimaran_alarms", "Number of active alarms.", reader.alarms().size());
  }

  /** Exports the histogram of fsync durations, using the same buckets as the Raft node. */
  private static void addSyncHistogram(Samples samples, NodeMetrics metrics) {
    samples.histogram(
        "etcd_disk_wal_fsync_duration_seconds",
        "Time to write and fsync a batch of log entries, in seconds.",
        new Samples.Buckets(
            metrics.syncMicrosBounds(), metrics.syncCounts(), metrics.syncTotalNanos()));
  }
}
