package dev.trimaran.server.events;

import dev.trimaran.events.node.EventNode;
import dev.trimaran.events.node.api.call.ApiConfig;
import dev.trimaran.events.node.group.PersistentGroups;
import dev.trimaran.events.node.model.ClusterView;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.model.NodeMetrics;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.http.HttpReply;
import dev.trimaran.server.http.HttpRoute;
import dev.trimaran.server.probe.EventProbes;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;

/**
 * The event store's HTTP status pages, in the formats that KurrentDB's clients and tools expect.
 */
final class EventPages {

  private static final HttpReply PONG =
      HttpReply.json(200, "{\"text\":\"Ping request successfully handled\"}");

  private final EventNode node;
  private final ClusterView cluster;
  private final PersistentGroups groups;
  private final ServerConfig.Events config;

  EventPages(
      EventNode node, ClusterView cluster, PersistentGroups groups, ServerConfig.Events config) {
    this.node = node;
    this.cluster = cluster;
    this.groups = groups;
    this.config = config;
  }

  /**
   * Returns the routes that KurrentDB's users poll to wait for a new node. They connect as soon as
   * a route succeeds, so the routes fail until the node has been ready once. After that, the routes
   * succeed while the node runs, because they also serve as liveness probes.
   *
   * @param started completes when the node is ready for the first time
   */
  static Map<String, HttpRoute> waitRoutes(EventProbes probes, CompletableFuture<Void> started) {
    HttpRoute live = query -> started.isDone() ? probes.live(query) : probes.ready(query);
    HttpRoute ping =
        query -> live.handle("").thenApply(reply -> reply.status() / 100 == 2 ? PONG : reply);
    return Map.of("/health/live", live, "/ping", ping, "/", ping, "/web/index.html", ping);
  }

  /** Returns the response for {@code /info}. */
  HttpReply info() {
    Map<String, Object> info = new LinkedHashMap<>();
    info.put("dbVersion", ApiConfig.PROTOCOL_VERSION);
    info.put("esVersion", ApiConfig.PROTOCOL_VERSION);
    info.put("server", "Trimaran");
    info.put("state", state());
    info.put("features", Map.of("projections", false, "userManagement", true, "atomPub", false));
    info.put(
        "authentication",
        Map.of("type", config.authentication() ? "internal" : "insecure", "properties", Map.of()));
    return json(info);
  }

  /** Returns the response for {@code /gossip}. */
  HttpReply gossip() {
    View view = node.raft().view();
    long last = node.reader().nextPosition(); // clients count positions from 1
    List<Map<String, Object>> members = new ArrayList<>();
    for (ClusterView.Member each : cluster.members()) {
      if (each.host().isEmpty()) {
        continue;
      }
      Map<String, Object> member = new LinkedHashMap<>();
      member.put("instanceId", new UUID(each.instance().high(), each.instance().low()).toString());
      member.put("timeStamp", Instant.now().toString());
      boolean isReadOnly = cluster.isReadOnlyReplica(each.id());
      member.put("state", stateName(each.role(), isReadOnly));
      member.put("isAlive", each.role() != ClusterView.Role.UNKNOWN);
      member.put("httpEndPointIp", each.host());
      member.put("httpEndPointPort", each.port());
      member.put("epochNumber", view.term());
      if (each.id().equals(view.self())) {
        member.put("lastCommitPosition", last);
        member.put("writerCheckpoint", last);
      }
      member.put("nodePriority", each.priority());
      member.put("isReadOnlyReplica", isReadOnly);
      member.put("esVersion", ApiConfig.PROTOCOL_VERSION);
      members.add(member);
    }
    Map<String, Object> gossip = new LinkedHashMap<>();
    gossip.put("members", members);
    gossip.put("serverIp", config.advertise().host());
    gossip.put("serverPort", config.advertise().port());
    return json(gossip);
  }

  private static String stateName(ClusterView.Role role, boolean isReadOnly) {
    return switch (role) {
      case LEADER -> "Leader";
      case FOLLOWER -> isReadOnly ? "ReadOnlyReplica" : "Follower";
      case UNKNOWN -> "Unknown";
    };
  }

  private String state() {
    View view = node.raft().view();
    if (view.role() == Role.LEADER) {
      return "leader";
    }
    return view.leader() == null ? "unknown" : "follower";
  }

  /** Returns the response for {@code /stats}. */
  HttpReply stats() {
    Runtime runtime = Runtime.getRuntime();
    var system = ManagementFactory.getOperatingSystemMXBean();
    Map<String, Object> proc = new LinkedHashMap<>();
    proc.put("id", ProcessHandle.current().pid());
    proc.put("mem", runtime.totalMemory() - runtime.freeMemory());
    proc.put("threadsCount", ManagementFactory.getThreadMXBean().getThreadCount());
    proc.put("upTimeMs", ManagementFactory.getRuntimeMXBean().getUptime());
    Map<String, Object> sys = new LinkedHashMap<>();
    sys.put("loadavg", Map.of("1m", system.getSystemLoadAverage()));
    sys.put("processors", system.getAvailableProcessors());
    return json(Map.of("proc", proc, "sys", sys, "es", events()));
  }

  private Map<String, Object> events() {
    NodeMetrics metrics = node.raft().metrics();
    View view = node.raft().view();
    Map<String, Object> events = new LinkedHashMap<>();
    events.put("state", state());
    events.put("term", view.term());
    events.put("events", node.reader().nextPosition());
    events.put("streams", node.heads().streamCount());
    events.put("committedIndex", metrics.committed());
    events.put("appliedIndex", metrics.applied());
    events.put("proposals", metrics.proposals());
    events.put("refused", metrics.refused());
    events.put("syncs", metrics.walBatches());
    events.put("syncTotalNanos", metrics.syncTotalNanos());
    events.put("scavenge", node.scavenging().status().statistics());
    events.put("groups", groups());
    return events;
  }

  private List<Map<String, Object>> groups() {
    List<Map<String, Object>> all = new ArrayList<>();
    groups
        .oldestMs()
        .forEach((key, age) -> {
          Map<String, Object> group = new LinkedHashMap<>();
          group.put("stream", key.stream());
          group.put("group", key.name());
          group.put("oldestUnacknowledgedMs", age);
          all.add(group);
        });
    return all;
  }

  private static HttpReply json(Map<String, Object> content) {
    return HttpReply.json(200, JsonMapper.shared().writeValueAsString(content));
  }
}
