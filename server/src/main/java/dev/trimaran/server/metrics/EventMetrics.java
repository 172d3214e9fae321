package dev.trimaran.server.metrics;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.log.ProjectionReports;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.raft.core.model.Role;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.function.ToDoubleFunction;

/** The metrics of an event store. Each value is read at scrape time. */
public final class EventMetrics {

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

  /** Registers all metrics. */
  public void register(PrometheusRegistry registry) {
    gauge(
        registry,
        "has_leader",
        "Whether a leader is known, 1 or 0.",
        n -> n.raft().view().leader() == null ? 0 : 1);
    gauge(
        registry,
        "is_leader",
        "Whether this node is the leader, 1 or 0.",
        n -> n.raft().view().role() == Role.LEADER ? 1 : 0);
    gauge(
        registry,
        "disk_full",
        "Whether writes are rejected because the disk is nearly full, 1 or 0.",
        n -> n.raft().isDiskFull() ? 1 : 0);
    gauge(registry, "term", "Current Raft term.", n -> n.raft().view().term());
    counter(
        registry,
        "leader_changes",
        "Leader changes observed.",
        n -> n.raft().metrics().leaderChanges());
    gauge(registry, "events", "Events recorded.", n -> n.reader().nextPosition());
    gauge(
        registry,
        "streams",
        "Number of streams, including deleted streams.",
        n -> n.heads().streamCount());
    counter(
        registry,
        "commands",
        "Commands proposed through this node.",
        n -> n.raft().metrics().proposals());
    counter(
        registry,
        "commands_refused",
        "Commands rejected because the node was overloaded.",
        n -> n.raft().metrics().refused());
    gauge(
        registry,
        "committed_index",
        "Index of the last committed log entry.",
        n -> n.raft().metrics().committed());
    gauge(
        registry,
        "applied_index",
        "Index of the last applied log entry.",
        n -> n.raft().metrics().applied());
    counter(
        registry,
        "syncs",
        "Batches of log entries synced to disk.",
        n -> n.raft().metrics().walBatches());
    counter(
        registry,
        "sync_seconds",
        "Total time spent syncing the log to disk, in seconds.",
        n -> n.raft().metrics().syncTotalNanos() / NANOS_PER_SECOND);
    registerScavengeMetrics(registry);
    groups(registry);
    registry.register((MultiCollector) this::projections);
    registry.register(kurrent);
  }

  private MetricSnapshots projections() {
    Samples samples = new Samples("trimaran_events_projection_");
    for (ProjectionReports.Report report : kurrent.projections()) {
      String[] labels = {"projection", report.name()};
      samples.gauge(
          "quarantined_streams",
          "Streams that the projection has quarantined.",
          report.quarantined(),
          labels);
      if (report.position() >= 0) {
        long behind = Math.max(0, node.reader().nextPosition() - report.position());
        samples.gauge(
            "lag_events", "Events after the projection's last reported position.", behind, labels);
      }
    }
    return samples.all();
  }

  private void groups(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("trimaran_events_group_oldest_unacknowledged_seconds")
        .help(
            "Age of the oldest unacknowledged message of a persistent subscription, in seconds."
                + " Only the leader reports it.")
        .labelNames("stream", "group")
        .callback(callback ->
            groups
                .oldestMs()
                .forEach(
                    (key, age) -> callback.call(age / MILLIS_PER_SECOND, key.stream(), key.name())))
        .register(registry);
  }

  private void registerScavengeMetrics(PrometheusRegistry registry) {
    gauge(
        registry,
        "scavenge_running",
        "Whether a scavenge is running on this node, 1 or 0.",
        n -> n.scavenging().status().state() == ScavengeStatus.State.RUNNING ? 1 : 0);
    gauge(
        registry,
        "scavenge_blocked",
        "Whether a scavenge is blocked, for example by a full disk, 1 or 0.",
        n -> n.scavenging().status().problem().isEmpty() ? 0 : 1);
    gauge(
        registry,
        "scavenge_segments",
        "Log segments that the latest scavenge has to process.",
        n -> n.scavenging().status().segments());
    gauge(
        registry,
        "scavenge_segments_done",
        "Log segments that the latest scavenge has processed.",
        n -> n.scavenging().status().done());
    gauge(
        registry,
        "scavenge_saved_bytes",
        "Disk space reclaimed by the latest scavenge, in bytes.",
        n -> n.scavenging().status().savedBytes());
  }

  private void gauge(
      PrometheusRegistry registry, String name, String help, ToDoubleFunction<EventNode> value) {
    GaugeWithCallback.builder()
        .name("trimaran_events_" + name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsDouble(node)))
        .register(registry);
  }

  private void counter(
      PrometheusRegistry registry, String name, String help, ToDoubleFunction<EventNode> value) {
    CounterWithCallback.builder()
        .name("trimaran_events_" + name)
        .help(help)
        .callback(callback -> callback.call(value.applyAsDouble(node)))
        .register(registry);
  }
}
