package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.settings.Percentiles;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.CommandStats;
import dev.trimaran.cache.core.protocol.text.Decimals;
import dev.trimaran.cache.core.store.keyspace.Databases;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The sections of {@code INFO} that report counters. */
final class InfoCounts {

  private final ServerContext server;

  InfoCounts(ServerContext server) {
    this.server = server;
  }

  void write(String section, InfoText text) {
    switch (section) {
      case "stats" -> stats(text);
      case "commandstats" -> {
        text.section("Commandstats");
        commands(server, spec -> stats(text, spec));
      }
      case "errorstats" -> {
        text.section("Errorstats");
        new TreeMap<>(server.counters().errors())
            .forEach((prefix, count) -> text.line("errorstat_" + prefix, "count=" + count));
      }
      case "latencystats" -> {
        text.section("Latencystats");
        if (server.settings().text("latency-tracking").equals("yes")) {
          String[] percents = Percentiles.of(server.settings());
          commands(server, spec -> percentiles(text, spec, percents));
        }
      }
      case "keyspace" -> keyspace(text);
      case "trimaran" -> {
        text.section("Trimaran")
            .line("expiry_lag_p50_ms", server.counters().expiryLag(50))
            .line("expiry_lag_p99_ms", server.counters().expiryLag(99))
            .line("expiry_lag_max_ms", server.counters().maxExpiryLag());
        server
            .counters()
            .extraFields()
            .forEach((field, source) -> text.line(field, source.getAsLong()));
      }
      case "hotkeys", "ring" -> {
        text.section(section.equals("ring") ? "Ring" : "Hotkeys");
        server
            .counters()
            .sections()
            .getOrDefault(section, Map::of)
            .get()
            .forEach((field, value) -> text.line(field, value));
      }
      default -> {}
    }
  }

  private void stats(InfoText text) {
    Databases databases = server.databases();
    text.section("Stats")
        .line("total_connections_received", server.sessions().opened())
        .line("total_commands_processed", server.counters().commands())
        .fromHost("instantaneous_ops_per_sec", "total_net_input_bytes", "total_net_output_bytes")
        .zeros("total_net_repl_input_bytes", "total_net_repl_output_bytes")
        .fromHost("instantaneous_input_kbps", "instantaneous_output_kbps", "rejected_connections")
        .zeros("sync_full", "sync_partial_ok", "sync_partial_err")
        .line("expired_keys", databases.expired())
        .line("evicted_keys", databases.evicted())
        .fromHost("evicted_clients")
        .line("keyspace_hits", databases.hits())
        .line("keyspace_misses", databases.misses())
        .line("pubsub_channels", server.pubSub().channels())
        .line("pubsub_patterns", server.pubSub().patterns())
        .line("pubsubshard_channels", server.pubSub().shards())
        .zeros("latest_fork_usec", "total_forks", "migrate_cached_sockets")
        .zeros("slave_expires_tracked_keys")
        .line("tracking_total_keys", server.tracking().keys())
        .line("tracking_total_items", server.tracking().items())
        .line("tracking_total_prefixes", server.tracking().prefixes())
        .zeros("unexpected_error_replies")
        .line("total_error_replies", server.counters().errorCount())
        .fromHost("total_reads_processed", "total_writes_processed")
        .zeros("io_threaded_reads_processed", "io_threaded_writes_processed")
        .fromHost("client_query_buffer_limit_disconnections")
        .fromHost("client_output_buffer_limit_disconnections");
  }

  /**
   * Visits each command that clients have sent at least once since the statistics were last reset.
   */
  static void commands(ServerContext server, Consumer<CommandSpec> action) {
    for (CommandSpec spec : server.table().all()) {
      visitIfUsed(spec, action);
      spec.subcommands().forEach(sub -> visitIfUsed(sub, action));
    }
  }

  private static void visitIfUsed(CommandSpec spec, Consumer<CommandSpec> action) {
    CommandStats stats = spec.stats();
    if (stats.calls() + stats.rejected() + stats.failed() > 0) {
      action.accept(spec);
    }
  }

  private static void stats(InfoText text, CommandSpec spec) {
    CommandStats stats = spec.stats();
    double average = stats.calls() == 0 ? 0 : (double) stats.micros() / stats.calls();
    text.line(
        "cmdstat_" + spec.name(),
        "calls="
            + stats.calls()
            + ",usec="
            + stats.micros()
            + ",usec_per_call="
            + Decimals.statistic(average, 2)
            + ",rejected_calls="
            + stats.rejected()
            + ",failed_calls="
            + stats.failed());
  }

  private static void percentiles(InfoText text, CommandSpec spec, String[] percents) {
    CommandStats stats = spec.stats();
    if (stats.calls() > 0) {
      StringJoiner values = new StringJoiner(",");
      for (String percent : percents) {
        double value = stats.percentile(Double.parseDouble(percent));
        values.add("p" + percent + "=" + Decimals.statistic(value, 3));
      }
      text.line("latency_percentiles_usec_" + spec.name(), values.toString());
    }
  }

  private void keyspace(InfoText text) {
    text.section("Keyspace");
    new NodeTotals(0, NodeTotals.keys(server.databases()))
        .plus(server.counters().otherNodes())
        .databases()
        .forEach((number, keys) -> text.line("db" + number, keys.infoValue()));
  }
}
