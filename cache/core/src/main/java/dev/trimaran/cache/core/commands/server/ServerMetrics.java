package dev.trimaran.cache.core.commands.server;

import dev.trimaran.base.LatencyBuckets;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandStats;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.server.ServerFigures;
import dev.trimaran.cache.core.server.ServerFigures.OfCommand;
import dev.trimaran.cache.core.server.ServerFigures.OfDatabase;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the {@link ServerFigures} of a server. */
public final class ServerMetrics {

  /** The fields that only the host process can supply. */
  private static final List<String> PROCESS_FIELDS =
      List.of(
          "uptime_in_seconds",
          "rejected_connections",
          "evicted_clients",
          "total_net_input_bytes",
          "total_net_output_bytes",
          "rdb_changes_since_last_save",
          "rdb_bgsave_in_progress",
          "rdb_last_save_time",
          "rdb_last_bgsave_status",
          "aof_rewrite_in_progress",
          "aof_last_write_status");

  private ServerMetrics() {}

  /** Returns a copy of the current statistics. */
  public static ServerFigures of(ServerContext server) {
    List<OfCommand> commands = new ArrayList<>();
    long[] latency = new long[LatencyBuckets.COUNT];
    InfoCounts.commands(
        server,
        spec -> {
          commands.add(command(spec));
          spec.stats().addLatencyTo(latency);
        });
    List<OfDatabase> databases = new ArrayList<>();
    for (int i = 0; i < server.databases().count(); i++) {
      Keyspace keys = server.databases().database(i);
      if (i == 0 || keys.size() > 0) {
        databases.add(new OfDatabase(i, keys.size(), keys.volatileSize()));
      }
    }
    return new ServerFigures(
        fields(server), commands, databases, LatencyBuckets.byUpperBound(i -> latency[i]));
  }

  private static OfCommand command(CommandSpec spec) {
    CommandStats stats = spec.stats();
    return new OfCommand(
        spec.name(), stats.calls(), stats.micros(), stats.rejected(), stats.failed());
  }

  private static Map<String, Long> fields(ServerContext server) {
    Databases databases = server.databases();
    long blocked = 0;
    for (Session session : server.sessions().all()) {
      blocked += session.isBlocked() ? 1 : 0;
    }
    Map<String, Long> fields = new HashMap<>();
    fields.put("connected_clients", (long) server.sessions().count());
    fields.put("blocked_clients", blocked);
    fields.put("maxclients", Long.parseLong(server.settings().text("maxclients")));
    fields.put("total_connections_received", server.sessions().opened());
    fields.put("total_commands_processed", server.counters().commands());
    fields.put("used_memory", databases.usedBytes());
    fields.put("used_memory_peak", databases.peakBytes());
    fields.put("maxmemory", databases.maxBytes());
    fields.put("maxmemory_effective", databases.effectiveMaxBytes());
    fields.put("maxmemory_nearly_full", databases.isNearlyFull() ? 1L : 0);
    fields.put("expired_keys", databases.expired());
    fields.put("evicted_keys", databases.evicted());
    fields.put("keyspace_hits", databases.hits());
    fields.put("keyspace_misses", databases.misses());
    fields.put("pubsub_channels", (long) server.pubSub().channels());
    fields.put("pubsub_patterns", (long) server.pubSub().patterns());
    fields.put("aof_enabled", server.settings().text("appendonly").equals("yes") ? 1L : 0);
    for (String field : PROCESS_FIELDS) {
      switch (server.process().info(field)) {
        case null -> {}
        case "ok" -> fields.put(field, 1L);
        case "err" -> fields.put(field, 0L);
        case String number -> fields.put(field, Long.parseLong(number));
      }
    }
    return fields;
  }
}
