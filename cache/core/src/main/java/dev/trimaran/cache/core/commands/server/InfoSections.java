package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.model.RedisVersion;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.protocol.text.Decimals;

/** The sections of {@code INFO} for the server as a whole. */
final class InfoSections {

  private final ServerContext server;
  private long startMs = -1;

  InfoSections(ServerContext server) {
    this.server = server;
  }

  /** Writes a section. Returns false if this class does not handle that section. */
  boolean write(String section, InfoText text, Call call) {
    switch (section) {
      case "server" -> server(text, call);
      case "clients" -> clients(text);
      case "memory" -> memory(text, call);
      case "persistence" -> persistence(text);
      case "replication" -> replication(text);
      case "cpu" ->
          text.section("CPU")
              .fromHost("used_cpu_sys", "used_cpu_user", "used_cpu_sys_children")
              .fromHost("used_cpu_user_children", "used_cpu_sys_main_thread")
              .fromHost("used_cpu_user_main_thread");
      case "modules" -> text.section("Modules");
      case "cluster" ->
          text.section("Cluster").line("cluster_enabled", isClusterPort(call) ? 1 : 0);
      default -> {
        return false;
      }
    }
    return true;
  }

  private static boolean isClusterPort(Call call) {
    return call.session().port() == Session.Port.CLUSTER;
  }

  private void server(InfoText text, Call call) {
    if (startMs < 0) {
      startMs = call.session().connectedAtMs();
    }
    long upSeconds = Math.max(0, call.now() - startMs) / 1000;
    text.section("Server")
        .line("redis_version", RedisVersion.TEXT)
        .line("redis_build_id", "trimaran")
        .line("redis_mode", isClusterPort(call) ? "cluster" : "standalone")
        .fromHost("os")
        .line("arch_bits", 64)
        .line("monotonic_clock", "System.nanoTime")
        .fromHost("multiplexing_api", "process_id")
        .line("process_supervised", "no")
        .fromHost("run_id")
        .fromHostOr("tcp_port", server.settings().text("port"))
        .line("server_time_usec", call.now() * 1000)
        .fromHostOr("uptime_in_seconds", Long.toString(upSeconds))
        .fromHostOr("uptime_in_days", Long.toString(upSeconds / 86_400))
        .line("lru_clock", call.now() / 1000 & 0xFFFFFF)
        .fromHost("executable")
        .line("config_file", "")
        .line("io_threads_active", 0);
  }

  private void clients(InfoText text) {
    long blocked = server.counters().otherNodes().blockedClients();
    long timed = 0;
    for (Session session : server.sessions().all()) {
      blocked += session.isBlocked() ? 1 : 0;
      timed += session.clientState().hasTimeout() ? 1 : 0;
    }
    text.section("Clients")
        .line("connected_clients", server.sessions().count())
        .line("cluster_connections", 0)
        .line("maxclients", server.settings().text("maxclients"))
        .fromHost("client_recent_max_input_buffer", "client_recent_max_output_buffer")
        .line("blocked_clients", blocked)
        .line("tracking_clients", server.tracking().clients())
        .line("clients_in_timeout_table", timed);
  }

  private void memory(InfoText text, Call call) {
    long used = call.databases().usedBytes();
    long peak = call.databases().peakBytes();
    long overhead = call.databases().overheadBytes();
    long resident = server.process().residentBytes();
    text.section("Memory").size("used_memory", used);
    if (resident > 0) {
      text.size("used_memory_rss", resident);
    }
    text.size("used_memory_peak", peak)
        .line("used_memory_peak_perc", percent(used, peak))
        .line("used_memory_overhead", overhead)
        .line("used_memory_dataset", used - overhead)
        .line("used_memory_dataset_perc", percent(used - overhead, used))
        .fromHost("allocator_allocated", "allocator_active")
        .fromHost("total_system_memory", "total_system_memory_human");
    scripts(text);
    text.size("maxmemory", call.databases().maxBytes())
        .line("maxmemory_effective", call.databases().effectiveMaxBytes())
        .line("maxmemory_nearly_full", call.databases().isNearlyFull() ? 1 : 0)
        .line("maxmemory_policy", call.databases().policy().text())
        .fromHost("allocator_frag_ratio", "allocator_frag_bytes");
    if (resident > 0) {
      text.ratio("mem_fragmentation_ratio", used == 0 ? 1 : (double) resident / used)
          .line("mem_fragmentation_bytes", resident - used);
    }
    text.fromHost("mem_not_counted_for_evict")
        .zeros("mem_replication_backlog", "mem_total_replication_buffers", "mem_clients_slaves")
        .line("mem_clients_normal", clientBytes())
        .zeros("mem_cluster_links")
        .fromHost("mem_aof_buffer")
        .line("mem_allocator", "slabs")
        .zeros("active_defrag_running", "lazyfree_pending_objects", "lazyfreed_objects");
  }

  private void scripts(InfoText text) {
    ServerContext.Scripts scripts = server.scripts();
    long scriptBytes = scripts.interpreter().scriptBytes();
    long functionBytes = scripts.interpreter().functionBytes();
    text.size("used_memory_lua", scriptBytes)
        .line("used_memory_vm_eval", scriptBytes)
        .line("number_of_cached_scripts", scripts.cache().size())
        .line("number_of_functions", scripts.libraries().functionCount())
        .line("number_of_libraries", scripts.libraries().all().size())
        .line("used_memory_vm_functions", functionBytes)
        .size("used_memory_vm_total", scriptBytes + functionBytes);
  }

  private static String percent(long part, long total) {
    return Decimals.statistic(total == 0 ? 0 : 100.0 * part / total, 2) + "%";
  }

  private long clientBytes() {
    long sum = 0;
    for (Session session : server.sessions().all()) {
      sum += session.heldBytes() + session.outbox().reply().array().length;
    }
    return sum;
  }

  private void persistence(InfoText text) {
    boolean aofEnabled = server.settings().text("appendonly").equals("yes");
    text.section("Persistence")
        .zeros("loading", "async_loading")
        .fromHost("current_fork_perc", "current_save_keys_processed", "current_save_keys_total")
        .fromHost("rdb_changes_since_last_save", "rdb_bgsave_in_progress", "rdb_last_save_time")
        .fromHost(
            "rdb_last_bgsave_status", "rdb_last_bgsave_time_sec", "rdb_current_bgsave_time_sec")
        .fromHost("rdb_saves", "rdb_last_load_keys_expired", "rdb_last_load_keys_loaded")
        .line("aof_enabled", aofEnabled ? 1 : 0)
        .fromHost("aof_rewrite_in_progress", "aof_rewrite_scheduled", "aof_last_rewrite_time_sec")
        .fromHost("aof_current_rewrite_time_sec", "aof_last_bgrewrite_status", "aof_rewrites")
        .fromHost("aof_rewrites_consecutive_failures", "aof_last_write_status");
    if (aofEnabled) {
      text.fromHost("aof_current_size", "aof_base_size", "aof_pending_rewrite", "aof_buffer_length")
          .fromHost("aof_pending_bio_fsync");
    }
  }

  private void replication(InfoText text) {
    text.section("Replication")
        .line("role", "master")
        .line("connected_slaves", 0)
        .line("master_failover_state", "no-failover")
        .fromHost("master_replid")
        .line("master_replid2", "0".repeat(40))
        .line("master_repl_offset", 0)
        .line("second_repl_offset", -1)
        .zeros("repl_backlog_active")
        .line("repl_backlog_size", server.settings().text("repl-backlog-size"))
        .zeros("repl_backlog_first_byte_offset", "repl_backlog_histlen");
  }
}
