package dev.trimaran.server.metrics;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.group.GroupMetrics;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.log.ProjectionReports;
import dev.trimaran.events.node.model.ScavengeStatus;
import dev.trimaran.raft.core.model.View;
import io.grpc.ServerStreamTracer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The metrics of an event store, under the names that KurrentDB 25 uses. */
public final class KurrentMetrics {

  /** KurrentDB's name for each projection state. */
  private static final Map<String, String> STATUSES =
      Map.of("running", "Running", "failing", "Faulted", "stopped", "Stopped");

  private final EventNode node;
  private final PersistentGroups groups;
  private final ProjectionReports reports;
  private final Path directory;
  private final KurrentCalls calls = new KurrentCalls();

  /**
   * Creates the collector.
   *
   * @param directory the node's data directory
   */
  public KurrentMetrics(
      EventNode node, PersistentGroups groups, ProjectionReports reports, Path directory) {
    this.node = node;
    this.groups = groups;
    this.reports = reports;
    this.directory = directory;
  }

  /**
   * Returns a tracer factory that counts gRPC calls. Register it with the event store's gRPC
   * server.
   */
  public ServerStreamTracer.Factory calls() {
    return calls;
  }

  /** Returns the totals of the completed appends. */
  public RequestCounts appends() {
    return calls.appends();
  }

  List<ProjectionReports.Report> projections() {
    return reports.all();
  }

  void addTo(Samples samples) {
    long events = node.reader().nextPosition();
    View view = node.raft().view();
    samples.counter("io_events", "Events recorded.", events, "activity", "written");
    long changes = node.raft().metrics().leaderChanges();
    samples.counter("elections_count", "Leader changes observed.", changes);
    checkpoint(samples, "writer", view.lastIndex());
    checkpoint(samples, "replication", view.committed());
    checkpoint(samples, "chaser", node.raft().applied());
    status(samples, "Node", role(view));
    boolean scavenges = node.scavenging().status().state() == ScavengeStatus.State.RUNNING;
    status(samples, "Scavenge", scavenges ? "Chunk Execution" : "Idle");
    groups.metrics().forEach(group -> group(samples, group));
    projections().forEach(report -> projection(samples, report, events));
    calls.addTo(samples);
    KurrentProcess.addTo(samples, directory);
  }

  private static void checkpoint(Samples samples, String name, long index) {
    String help = "Index of the last log entry that was written, committed or applied.";
    samples.gauge("checkpoints", help, index, "name", name, "read", "non-flushed");
  }

  private static String role(View view) {
    if (view.leader() == null) {
      return "Unknown";
    }
    return view.self().equals(view.leader()) ? "Leader" : "Follower";
  }

  private static void status(Samples samples, String name, String status) {
    String help =
        "Time at which a component last had this status, in seconds since the Unix epoch.";
    samples.gauge("statuses", help, Instant.now().getEpochSecond(), "name", name, "status", status);
  }

  private static void group(Samples samples, GroupMetrics group) {
    String[] labels = {"event_stream_id", group.key().stream(), "group_name", group.key().name()};
    String name = "persistent_sub_";
    samples.gauge(
        name + "connections", "Consumers connected to the group.", group.consumers(), labels);
    samples.gauge(
        name + "in_flight_messages",
        "Messages delivered but not yet acknowledged.",
        group.inFlight(),
        labels);
    samples.gauge(name + "parked_messages", "Parked messages.", group.parked(), labels);
    samples.counter(name + "items_processed", "Messages delivered.", group.delivered(), labels);
    // A consumer group on $all tracks log positions. Clients count these positions from 1 and the
    // store counts them from 0, so 1 is added. Other groups track stream revisions, which need no
    // adjustment.
    int shift = group.key().readsAll() ? 1 : 0;
    String suffix = group.key().readsAll() ? "_event_commit_position" : "_event_number";
    samples.gauge(
        name + "last_known" + suffix,
        "Last event known to the group.",
        group.last() + shift,
        labels);
    samples.gauge(
        name + "checkpointed" + suffix,
        "Last checkpoint of the group.",
        group.checkpoint() + shift,
        labels);
  }

  private static void projection(Samples samples, ProjectionReports.Report report, long events) {
    String name = report.name();
    STATUSES.forEach((state, status) -> {
      int matches = report.state().equals(state) ? 1 : 0;
      String[] labels = {"projection", name, "status", status};
      samples.gauge(
          "projection_status", "Whether the projection has this status, 1 or 0.", matches, labels);
    });
    int running = report.state().equals("running") ? 1 : 0;
    samples.gauge(
        "projection_running",
        "Whether the projection is running, 1 or 0.",
        running,
        "projection",
        name);
    if (report.position() >= 0) {
      double share = report.position() >= events ? 1 : (double) report.position() / events;
      samples.gauge(
          "projection_progress",
          "Fraction of the log that the projection has processed.",
          share,
          "projection",
          name);
    }
  }
}
