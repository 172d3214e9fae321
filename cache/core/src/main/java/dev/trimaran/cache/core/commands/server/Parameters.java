package dev.trimaran.cache.core.commands.server;

import dev.trimaran.cache.core.commands.settings.OutputLimits;
import dev.trimaran.cache.core.commands.settings.ParameterType;
import dev.trimaran.cache.core.commands.settings.Percentiles;
import dev.trimaran.cache.core.commands.settings.Settings;
import dev.trimaran.cache.core.store.eviction.Policy;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Registers configuration parameters under their Redis 7.0 names. Some of the parameters have an
 * effect in Trimaran; others exist only because clients read them. The server that embeds the
 * engine registers additional parameters.
 */
public final class Parameters {

  /** The file in which {@code CONFIG REWRITE} saves the changed parameters. */
  public static final String FILE = "parameters.conf";

  private final Settings settings;

  private Parameters(Settings settings) {
    this.settings = settings;
  }

  /** Registers all parameters with Redis's defaults. */
  public static void register(Settings settings, Databases databases, ValueLimits limits) {
    Parameters parameters = new Parameters(settings);
    parameters.memory(databases);
    parameters.observer();
    parameters.clients();
    parameters.encodings(limits);
    parameters.files();
    parameters.fixed(databases);
    NoEffectParameters.register(settings);
  }

  private void live(String name, ParameterType kind, LongSupplier source, LongConsumer sink) {
    settings.addLive(
        name, kind, () -> Long.toString(source.getAsLong()), v -> sink.accept(Long.parseLong(v)));
  }

  private void stored(String name, ParameterType kind, String value) {
    settings.add(name, kind, value, _ -> {});
  }

  private void memory(Databases databases) {
    live("maxmemory", ParameterType.memory(0), databases::maxBytes, databases::maxBytes);
    live(
        "maxmemory-samples",
        ParameterType.integer(1, 64),
        databases::samples,
        samples -> databases.samples((int) samples));
    settings.addLive(
        "maxmemory-policy",
        ParameterType.oneOf(
            Arrays.stream(Policy.values()).map(Policy::text).toArray(String[]::new)),
        () -> databases.policy().text(),
        text -> databases.policy(Objects.requireNonNull(Policy.of(text))));
    settings.fixed("maxmemory-eviction-tenacity", "10");
    stored("maxmemory-clients", ParameterType.memoryOrPercent(), "0");
  }

  private void encodings(ValueLimits limits) {
    ParameterType count = ParameterType.integer(0, Long.MAX_VALUE);
    ParameterType size = ParameterType.memory(0);
    live("hash-max-listpack-entries", count, limits::maxHashEntries, limits::maxHashEntries);
    live("hash-max-listpack-value", size, limits::maxHashValue, limits::maxHashValue);
    live("set-max-intset-entries", count, limits::maxIntsetEntries, limits::maxIntsetEntries);
    live(
        "zset-max-listpack-entries",
        count,
        limits::maxSortedSetEntries,
        limits::maxSortedSetEntries);
    live("zset-max-listpack-value", size, limits::maxSortedSetValue, limits::maxSortedSetValue);
    live("stream-node-max-entries", count, limits::streamChunkEntries, limits::streamChunkEntries);
    live("stream-node-max-bytes", size, limits::streamChunkBytes, limits::streamChunkBytes);
    settings.alias("hash-max-ziplist-entries", "hash-max-listpack-entries");
    settings.alias("hash-max-ziplist-value", "hash-max-listpack-value");
    settings.alias("zset-max-ziplist-entries", "zset-max-listpack-entries");
    settings.alias("zset-max-ziplist-value", "zset-max-listpack-value");
    stored(
        "list-max-listpack-size",
        ParameterType.integer(Integer.MIN_VALUE, Integer.MAX_VALUE),
        "-2");
    settings.alias("list-max-ziplist-size", "list-max-listpack-size");
    stored("list-compress-depth", ParameterType.integer(0, Integer.MAX_VALUE), "0");
    live(
        "hll-sparse-max-bytes",
        size,
        limits::sparseHyperLogLogBytes,
        limits::sparseHyperLogLogBytes);
    settings.watch("proto-max-bulk-len", text -> limits.stringBytes(Long.parseLong(text)));
    settings.watch("client-query-buffer-limit", text -> limits.queryBytes(Long.parseLong(text)));
  }

  private void observer() {
    stored("slowlog-log-slower-than", ParameterType.integer(-1, Long.MAX_VALUE), "10000");
    stored("slowlog-max-len", ParameterType.integer(0, 100_000), "128");
    stored("latency-monitor-threshold", ParameterType.integer(0, Long.MAX_VALUE), "0");
    stored("latency-tracking", ParameterType.flag(), "yes");
    stored(
        "latency-tracking-info-percentiles",
        ParameterType.custom(Percentiles::normalize),
        "50 99 99.9");
    stored("tracking-table-max-keys", ParameterType.integer(0, Long.MAX_VALUE), "1000000");
    stored("acllog-max-len", ParameterType.integer(0, 100_000), "128");
  }

  private void clients() {
    stored("maxclients", ParameterType.integer(1, Integer.MAX_VALUE), "10000");
    stored("timeout", ParameterType.integer(0, Integer.MAX_VALUE), "0");
    stored("tcp-keepalive", ParameterType.integer(0, Integer.MAX_VALUE), "300");
    stored("proto-max-bulk-len", ParameterType.memory(1 << 20), "536870912");
    stored("client-query-buffer-limit", ParameterType.memory(1 << 20), "1073741824");
    String outputs = "client-output-buffer-limit";
    stored(
        outputs,
        ParameterType.custom(text -> OutputLimits.merge(settings.text(outputs), text)),
        OutputLimits.DEFAULT);
  }

  private void files() {
    stored("stop-writes-on-bgsave-error", ParameterType.flag(), "yes");
    stored("auto-aof-rewrite-percentage", ParameterType.integer(0, Integer.MAX_VALUE), "100");
    stored("auto-aof-rewrite-min-size", ParameterType.memory(0), "67108864");
  }

  /** Registers the read-only parameters. */
  private void fixed(Databases databases) {
    settings.fixed("databases", Integer.toString(databases.count()));
    settings.fixed("save", "");
    settings.fixed("appendonly", "no");
    settings.fixed("appendfsync", "everysec");
    settings.fixed("bind", "127.0.0.1");
    settings.fixed("port", "6379");
    settings.fixed("tls-port", "0");
    settings.fixed("dir", ".");
    settings.fixed("dbfilename", "dump.rdb");
    settings.fixed("cluster-enabled", "no");
    settings.fixed("replicaof", "");
    settings.fixed("replica-read-only", "yes");
    settings.alias("slave-read-only", "replica-read-only");
    settings.fixed("replica-serve-stale-data", "yes");
    settings.alias("slave-serve-stale-data", "replica-serve-stale-data");
    settings.fixed("protected-mode", "yes");
    settings.fixed("io-threads", "1");
    settings.fixed("hz", "10");
    settings.fixed("enable-debug-command", "no");
    settings.fixed("min-replicas-to-write", "0");
    settings.fixed("repl-backlog-size", "1048576");
    settings.fixed("activedefrag", "no");
    settings.fixed("daemonize", "no");
    settings.fixed("logfile", "");
    settings.fixed("aclfile", "");
  }
}
