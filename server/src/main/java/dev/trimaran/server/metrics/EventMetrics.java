package dev.trimaran.server.metrics;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.log.ProjectionReports;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.NodeMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** The metrics of an event store. Each value is read at scrape time. */
public final class EventMetrics implements MultiCollector {

  private static final double NANOS_PER_SECOND = 1e9;

  private static final double MILLIS_PER_SECOND = 1e3;

  private final EventNode node;
  private final PersistentGroups groups;
  private final KurrentMetrics kurrent;

  public EventMetrics(EventNode node, PersistentGroups groups, KurrentMetrics kurrent) {
    this.node = node;
    this.groups = groups;
    this.kurrent = kurrent;
  }

  @Override
  public MetricSnapshots collect() {
    Samples samples = new Samples("trimaran_events_");
    View view = node.raft().view();
    NodeMetrics raft = node.raft().metrics();
    samples.gauge(
        "has_leader", "Whether a leader is known, 1 or 0.", view.leader() == null ? 0 : 1);
    samples.gauge(
        "is_leader",
        "Whether this node is the leader, 1 or 0.",
        view.role() == Role.LEADER ? 1 : 0);
    samples.gauge(
        "disk_full",
        "Whether writes are rejected because the disk is nearly full, 1 or 0.",
        node.raft().isDiskFull() ? 1 : 0);
    samples.gauge("term", "Current Raft term.", view.term());
    samples.counter("leader_changes", "Leader changes observed.", raft.leaderChanges());
    samples.gauge("events", "Events recorded.", node.reader().nextPosition());
    samples.gauge(
        "streams", "Number of streams, including deleted streams.", node.heads().streamCount());
    samples.counter("commands", "Commands proposed through this node.", raft.proposals());
    samples.counter(
        "commands_refused", "Commands rejected because the node was overloaded.", raft.refused());
    samples.gauge("committed_index", "Index of the last committed log entry.", raft.committed());
    samples.gauge("applied_index", "Index of the last applied log entry.", raft.applied());
    samples.counter("syncs", "Batches of log entries synced to disk.", raft.walBatches());
    samples.counter(
        "sync_seconds",
        "Total time spent syncing the log to disk, in seconds.",
        raft.syncTotalNanos() / NANOS_PER_SECOND);
    addScavenge(samples, node.scavenging().status());
    addGroups(samples);
    addProjections(samples);
    kurrent.addTo(samples.withPrefix("kurrentdb_"));
    return samples.all();
  }

  private void addProjections(Samples samples) {
    for (ProjectionReports.Report report : kurrent.projections()) {
      String[] labels = {"projection", report.name()};
      samples.gauge(
          "projection_quarantined_streams",
          "Streams that the projection has quarantined.",
          report.quarantined(),
          labels);
      if (report.position() >= 0) {
        long behind = Math.max(0, node.reader().nextPosition() - report.position());
        samples.gauge(
            "projection_lag_events",
            "Events after the projection's last reported position.",
            behind,
            labels);
      }
      report
          .lagMs(node.reader())
          .ifPresent(lagMs ->
              samples.gauge(
                  "projection_lag_seconds",
                  "How long the projection's next event had waited at its last report, in seconds.",
                  lagMs / MILLIS_PER_SECOND,
                  labels));
    }
  }

  private void addGroups(Samples samples) {
    String help =
        "Age of the oldest unacknowledged message of a persistent subscription, in seconds."
            + " Only the leader reports it.";
    groups
        .oldestMs()
        .forEach((key, ageMs) -> {
          String[] labels = {"stream", key.stream(), "group", key.name()};
          samples.gauge(
              "group_oldest_unacknowledged_seconds", help, ageMs / MILLIS_PER_SECOND, labels);
        });
  }

  private static void addScavenge(Samples samples, ScavengeStatus status) {
    samples.gauge(
        "scavenge_running",
        "Whether a scavenge is running on this node, 1 or 0.",
        status.state() == ScavengeStatus.State.RUNNING ? 1 : 0);
    samples.gauge(
        "scavenge_blocked",
        "Whether a scavenge is blocked, for example by a full disk, 1 or 0.",
        status.problem().isEmpty() ? 0 : 1);
    samples.gauge(
        "scavenge_segments",
        "Log segments that the latest scavenge has to process.",
        status.segments());
    samples.gauge(
        "scavenge_segments_done",
        "Log segments that the latest scavenge has processed.",
        status.done());
    samples.gauge(
        "scavenge_saved_bytes",
        "Disk space reclaimed by the latest scavenge, in bytes.",
        status.savedBytes());
  }
}
