package dev.trimaran.server.config;

import dev.trimaran.base.NearestWord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All server settings, each with its configuration file key, flag and default. The help texts are
 * in the resource that {@link SettingHelp} reads.
 */
public enum Setting {
  ROLES("server.roles", "roles", "kv"),
  NAME("member.name", "name", "default"),
  DATA_DIR("member.data-dir", "data-dir", ""),
  CLIENT_LISTEN("client.listen", "listen-client", "127.0.0.1:2379"),
  CLIENT_ADVERTISE("client.advertise", "advertise-client", ""),
  CLIENT_MAX_REQUEST_BYTES("client.max-request-bytes", "max-request-bytes", "1572864"),
  CLIENT_MAX_TXN_OPS("client.max-txn-ops", "max-txn-ops", "128"),
  CLIENT_MAX_CONCURRENT_STREAMS(
      "client.max-concurrent-streams", "max-concurrent-streams", "4294967295"),
  CLIENT_WATCH_PROGRESS_INTERVAL(
      "client.watch-progress-interval", "watch-progress-interval", "10m"),
  CLIENT_ETCD_VERSION("client.etcd-version", "etcd-version", ""),
  AUTH_ROOT_PASSWORD("auth.root-password", "auth-root-password", ""),
  AUTH_ROOT_PASSWORD_FILE("auth.root-password-file", "auth-root-password-file", ""),
  AUTH_CERTIFICATE_USERS("auth.certificate-users", "auth-certificate-users", "true"),
  AUTH_TOKEN_TTL("auth.token-ttl", "auth-token-ttl", "300"),
  AUTH_BCRYPT_COST("auth.bcrypt-cost", "bcrypt-cost", "10"),
  PEER_LISTEN("peer.listen", "listen-peer", "127.0.0.1:2380"),
  PEER_ADVERTISE("peer.advertise", "advertise-peer", ""),
  PEER_TLS_CERT("peer.tls-cert", "peer-tls-cert", ""),
  PEER_TLS_KEY("peer.tls-key", "peer-tls-key", ""),
  PEER_TLS_CA("peer.tls-ca", "peer-tls-ca", ""),
  PEER_TLS_CRL("peer.tls-crl", "peer-tls-crl", ""),
  PEER_TLS_NAMES("peer.tls-names", "peer-tls-names", ""),
  PEER_TLS_MODE("peer.tls-mode", "peer-tls-mode", "require"),
  PEER_TLS_CLIENT_CERT("peer.tls-client-cert", "peer-tls-client-cert", ""),
  PEER_TLS_CLIENT_KEY("peer.tls-client-key", "peer-tls-client-key", ""),
  PEER_TLS_AUTO("peer.tls-auto", "peer-auto-tls", "false"),
  CLUSTER_INITIAL("cluster.initial", "initial-cluster", ""),
  CLUSTER_JOIN("cluster.join", "join", ""),
  CLUSTER_TOKEN("cluster.token", "initial-cluster-token", "trimaran"),
  CLUSTER_STATE("cluster.state", "initial-cluster-state", "new"),
  CLUSTER_FORCE_NEW("cluster.force-new", "force-new-cluster", "false"),
  RAFT_HEARTBEAT_MS("raft.heartbeat-interval-ms", "heartbeat-interval-ms", "100"),
  RAFT_ELECTION_MS("raft.election-timeout-ms", "election-timeout-ms", "1000"),
  RAFT_SNAPSHOT_COUNT("raft.snapshot-count", "snapshot-count", "100000"),
  RAFT_SCRUB_INTERVAL("raft.scrub-interval", "scrub-interval", "24h"),
  RAFT_SCRUB_RATE("raft.scrub-rate", "scrub-rate", "8mb"),
  RAFT_CONSENSUS("raft.consensus", "consensus", ""),
  RAFT_CONSENSUS_PATH("raft.consensus-path", "consensus-path", ""),
  STORE_QUOTA_BYTES("store.quota-bytes", "quota-bytes", "2147483648"),
  STORE_AUTO_COMPACTION_MODE("store.auto-compaction-mode", "auto-compaction-mode", "bounded"),
  STORE_AUTO_COMPACTION_RETENTION(
      "store.auto-compaction-retention", "auto-compaction-retention", "0"),
  CACHE_LISTEN("cache.listen", "cache-listen", "127.0.0.1:6379"),
  CACHE_MAX_MEMORY("cache.max-memory", "cache-max-memory", "0"),
  CACHE_MAX_MEMORY_POLICY("cache.max-memory-policy", "cache-max-memory-policy", "noeviction"),
  CACHE_DATABASES("cache.databases", "cache-databases", "16"),
  CACHE_MAX_CLIENTS("cache.max-clients", "cache-max-clients", "10000"),
  CACHE_TIMEOUT_SECONDS("cache.timeout-seconds", "cache-timeout-seconds", "0"),
  CACHE_DIR("cache.dir", "cache-dir", ""),
  CACHE_APPEND_ONLY("cache.append-only", "cache-append-only", "false"),
  CACHE_APPEND_FSYNC("cache.append-fsync", "cache-append-fsync", "everysec"),
  CACHE_SAVE("cache.save", "cache-save", "3600 1 300 100 60 10000"),
  CACHE_PASSWORD("cache.password", "cache-password", ""),
  CACHE_PASSWORD_FILE("cache.password-file", "cache-password-file", ""),
  CACHE_TLS_CERT("cache.tls-cert", "cache-tls-cert", ""),
  CACHE_TLS_KEY("cache.tls-key", "cache-tls-key", ""),
  CACHE_TLS_CA("cache.tls-ca", "cache-tls-ca", ""),
  CACHE_KEYSPACE_EVENTS("cache.keyspace-events", "cache-keyspace-events", ""),
  CACHE_DEBUG_COMMAND("cache.debug-command", "cache-debug-command", "no"),
  CACHE_IMPORT_SKIP_UNSUPPORTED(
      "cache.import-skip-unsupported", "cache-import-skip-unsupported", "false"),
  CACHE_TRANSPORT("cache.transport", "cache-transport", "auto"),
  CACHE_SHARDS("cache.shards", "cache-shards", ""),
  // The settings from here through CACHE_DISCARD_DATA are rejected unless CACHE_SHARDS is set.
  CACHE_COPIES("cache.copies", "cache-copies", "2"),
  CACHE_MIN_COPIES("cache.min-copies", "cache-min-copies", "1"),
  CACHE_CLUSTER_LISTEN("cache.cluster-listen", "cache-cluster-listen", "127.0.0.1:7001"),
  CACHE_BUS_LISTEN("cache.bus-listen", "cache-bus-listen", ""),
  CACHE_ADVERTISE("cache.advertise", "cache-advertise", ""),
  CACHE_CLUSTER_ADVERTISE("cache.cluster-advertise", "cache-cluster-advertise", ""),
  CACHE_BUS_ADVERTISE("cache.bus-advertise", "cache-bus-advertise", ""),
  CACHE_SEEDS("cache.seeds", "cache-seeds", ""),
  CACHE_ZONE("cache.zone", "cache-zone", ""),
  CACHE_WEIGHT("cache.weight", "cache-weight", "1"),
  CACHE_FAILURE_TIMEOUT("cache.failure-timeout", "cache-failure-timeout", "1s"),
  CACHE_RESTART_GRACE("cache.restart-grace", "cache-restart-grace", "1m"),
  CACHE_MOVE_RATE("cache.move-rate", "cache-move-rate", "64mb"),
  CACHE_BACKLOG("cache.backlog", "cache-backlog", "auto"),
  CACHE_WRITE_CONSISTENCY("cache.write-consistency", "cache-write-consistency", "quorum"),
  CACHE_READ_CONSISTENCY("cache.read-consistency", "cache-read-consistency", "one"),
  CACHE_RESTORE_PARTIAL("cache.restore-partial", "cache-restore-partial", "false"),
  CACHE_DISCARD_DATA("cache.discard-data", "cache-discard-data", "false"),
  CACHE_CLUSTER_SECRET("cache.cluster-secret", "cache-cluster-secret", ""),
  CACHE_CLUSTER_SECRET_FILE("cache.cluster-secret-file", "cache-cluster-secret-file", ""),
  EVENTS_LISTEN("events.listen", "events-listen", "127.0.0.1:2113"),
  EVENTS_ADVERTISE("events.advertise", "events-advertise", ""),
  EVENTS_TLS_CERT("events.tls-cert", "events-tls-cert", ""),
  EVENTS_TLS_KEY("events.tls-key", "events-tls-key", ""),
  EVENTS_AUTHENTICATION("events.authentication", "events-authentication", "auto"),
  EVENTS_ADMIN_PASSWORD("events.admin-password", "events-admin-password", ""),
  EVENTS_ADMIN_PASSWORD_FILE("events.admin-password-file", "events-admin-password-file", ""),
  EVENTS_OPS_PASSWORD("events.ops-password", "events-ops-password", ""),
  EVENTS_OPS_PASSWORD_FILE("events.ops-password-file", "events-ops-password-file", ""),
  EVENTS_MAX_EVENT_BYTES("events.max-event-bytes", "events-max-event-bytes", "16mb"),
  EVENTS_MAX_APPEND_BYTES("events.max-append-bytes", "events-max-append-bytes", "32mb"),
  EVENTS_MASTER_KEY("events.master-key", "events-master-key", ""),
  EVENTS_MASTER_KEY_FILE("events.master-key-file", "events-master-key-file", ""),
  METRICS_LISTEN("metrics.listen", "listen-metrics", ""),
  DASHBOARD_LISTEN("dashboard.listen", "dashboard-listen", ""),
  DASHBOARD_NODES("dashboard.nodes", "dashboard-nodes", ""),
  DASHBOARD_PASSWORD("dashboard.password", "dashboard-password", ""),
  DASHBOARD_PASSWORD_FILE("dashboard.password-file", "dashboard-password-file", ""),
  TRACE_BYTES("trace.bytes", "trace-bytes", "16mb"),
  TRACE_FILE("trace.file", "trace-file", ""),
  CHAOS("chaos.allowed", "chaos", "false"),
  CHAOS_CLUSTER("chaos.cluster", "chaos-cluster", ""),
  TLS_CERT("tls.cert", "tls-cert", ""),
  TLS_KEY("tls.key", "tls-key", ""),
  TLS_CA("tls.ca", "tls-ca", ""),
  TLS_CRL("tls.crl", "tls-crl", ""),
  TLS_CLIENT_AUTH("tls.client-auth", "tls-client-auth", "auto"),
  TLS_NAMES("tls.names", "tls-names", ""),
  TLS_MODE("tls.mode", "tls-mode", "require"),
  TLS_CLIENT_CERT("tls.client-cert", "tls-client-cert", ""),
  TLS_CLIENT_KEY("tls.client-key", "tls-client-key", ""),
  TLS_AUTO("tls.auto", "auto-tls", "false"),
  TLS_SELF_SIGNED_YEARS("tls.self-signed-years", "self-signed-cert-validity", "1"),
  TLS_MIN_VERSION("tls.min-version", "tls-min-version", "TLS1.2"),
  TLS_MAX_VERSION("tls.max-version", "tls-max-version", "TLS1.3"),
  TLS_CIPHER_SUITES("tls.cipher-suites", "tls-cipher-suites", ""),
  SECURITY_INSECURE_BIND("security.insecure-bind", "insecure-bind", "false"),
  LOG_LEVEL("log.level", "log-level", "info"),
  LOG_FORMAT("log.format", "log-format", "text");

  private final String key;
  private final String flag;
  private final String defaultValue;

  Setting(String key, String flag, String defaultValue) {
    this.key = key;
    this.flag = flag;
    this.defaultValue = defaultValue;
  }

  /** Returns the key in a configuration file, in the form {@code section.name}. */
  public String key() {
    return key;
  }

  /**
   * Returns the key under which the setting was first released. It remains valid as an alias, and
   * members use it when they compare their settings.
   */
  public String originalKey() {
    return this == CACHE_SHARDS ? "cache.vnodes" : key;
  }

  /** Returns the name of the flag, without the leading dashes. */
  public String flag() {
    return flag;
  }

  /**
   * Returns the default value. It is empty if there is no default, or if the default is derived
   * from other settings.
   */
  public String defaultValue() {
    return defaultValue;
  }

  /**
   * Returns the help text. The text mentions the default only if the default is derived from other
   * settings.
   */
  public String description() {
    return SettingHelp.of(this);
  }

  /** Returns whether the flag may be given without a value. */
  boolean isSwitch() {
    return this == SECURITY_INSECURE_BIND
        || this == CHAOS
        || this == AUTH_CERTIFICATE_USERS
        || this == TLS_AUTO
        || this == PEER_TLS_AUTO
        || this == CLUSTER_FORCE_NEW
        || this == CACHE_RESTORE_PARTIAL
        || this == CACHE_IMPORT_SKIP_UNSUPPORTED
        || this == CACHE_APPEND_ONLY
        || this == CACHE_DISCARD_DATA;
  }

  /** Returns whether the value is a secret that must never be printed. */
  boolean isSecret() {
    return this == CACHE_PASSWORD
        || this == AUTH_ROOT_PASSWORD
        || this == DASHBOARD_PASSWORD
        || this == CACHE_CLUSTER_SECRET
        || this == EVENTS_MASTER_KEY
        || this == EVENTS_OPS_PASSWORD
        || this == EVENTS_ADMIN_PASSWORD;
  }

  /** Stores a value from a source that has no order, in which a setting may have two names. */
  void putOnce(Map<Setting, Value> values, Value value) {
    Value other = values.put(this, value);
    if (other != null && !other.text().equals(value.text())) {
      throw new ConfigException(
          "%s is set twice, with different values (%s); remove one of them"
              .formatted(key, value.origin()));
    }
  }

  static String variable(String prefix, String flag) {
    return prefix + flag.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  static Optional<Setting> ofKey(String key) {
    return List.of(values()).stream()
        .filter(s -> s.key.equals(key) || s.originalKey().equals(key))
        .findFirst();
  }

  /** Returns the key to suggest for an unknown one, which is often a flag or lacks its section. */
  static String nearestKey(String unknown) {
    return Stream.of(values())
        .filter(s -> s.flag.equals(unknown) || s.key.endsWith("." + unknown))
        .map(Setting::key)
        .reduce((one, other) -> one + " or " + other)
        .orElseGet(() -> NearestWord.find(unknown, Stream.of(values()).map(Setting::key).toList()));
  }
}
