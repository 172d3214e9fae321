package dev.trimaran.server.config;

import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A naming scheme for flags and environment variables. {@code trimaran server} uses Trimaran's own
 * names, and {@code trimaran etcd} uses etcd's names.
 *
 * @param command the command name to use in messages
 * @param variablePrefix the prefix of this dialect's environment variables
 * @param flags the meaning of each flag, keyed by the flag's name without the leading dashes
 * @param defaults the defaults that differ from {@link Setting#defaultValue}
 */
public record Dialect(
    String command,
    String variablePrefix,
    Map<String, FlagKind> flags,
    Map<Setting, String> defaults) {

  /** The dialect of {@code trimaran server}. */
  public static final Dialect TRIMARAN = trimaran();

  /** The dialect of {@code trimaran etcd}, which uses etcd's flag names and defaults. */
  public static final Dialect ETCD = etcd();

  String defaultValue(Setting setting) {
    return defaults.getOrDefault(setting, setting.defaultValue());
  }

  /** Returns this dialect's flag for a setting, or Trimaran's flag if the dialect has none. */
  String flagOf(Setting setting) {
    for (Map.Entry<String, FlagKind> flag : flags.entrySet()) {
      if (flag.getValue() instanceof FlagKind.SettingFlag(Setting sets) && sets == setting) {
        return flag.getKey();
      }
    }
    return setting.flag();
  }

  private static Dialect trimaran() {
    Map<String, FlagKind> flags = new LinkedHashMap<>();
    flags.put("config", new FlagKind.ConfigFileFlag());
    for (Setting setting : Setting.values()) {
      flags.put(setting.flag(), new FlagKind.SettingFlag(setting));
    }
    addSettingFlag(flags, "cache-vnodes", Setting.CACHE_SHARDS);
    return new Dialect(
        "trimaran server", "TRIMARAN_", Collections.unmodifiableMap(flags), Map.of());
  }

  private static Dialect etcd() {
    Map<String, FlagKind> flags = new LinkedHashMap<>();
    addSettingFlag(flags, "name", Setting.NAME);
    addSettingFlag(flags, "data-dir", Setting.DATA_DIR);
    addSettingFlag(flags, "listen-client-urls", Setting.CLIENT_LISTEN);
    addSettingFlag(flags, "advertise-client-urls", Setting.CLIENT_ADVERTISE);
    addSettingFlag(flags, "listen-peer-urls", Setting.PEER_LISTEN);
    addSettingFlag(flags, "initial-advertise-peer-urls", Setting.PEER_ADVERTISE);
    addSettingFlag(flags, "initial-cluster", Setting.CLUSTER_INITIAL);
    addSettingFlag(flags, "initial-cluster-token", Setting.CLUSTER_TOKEN);
    addSettingFlag(flags, "initial-cluster-state", Setting.CLUSTER_STATE);
    addSettingFlag(flags, "force-new-cluster", Setting.CLUSTER_FORCE_NEW);
    addSettingFlag(flags, "snapshot-count", Setting.RAFT_SNAPSHOT_COUNT);
    addSettingFlag(flags, "trace-file", Setting.TRACE_FILE); // Specific to Trimaran.
    addSettingFlag(flags, "quota-backend-bytes", Setting.STORE_QUOTA_BYTES);
    addSettingFlag(flags, "heartbeat-interval", Setting.RAFT_HEARTBEAT_MS);
    addSettingFlag(flags, "election-timeout", Setting.RAFT_ELECTION_MS);
    addSettingFlag(flags, "max-request-bytes", Setting.CLIENT_MAX_REQUEST_BYTES);
    addSettingFlag(flags, "max-txn-ops", Setting.CLIENT_MAX_TXN_OPS);
    addSettingFlag(flags, "max-concurrent-streams", Setting.CLIENT_MAX_CONCURRENT_STREAMS);
    addSettingFlag(flags, "auto-compaction-mode", Setting.STORE_AUTO_COMPACTION_MODE);
    addSettingFlag(flags, "auto-compaction-retention", Setting.STORE_AUTO_COMPACTION_RETENTION);
    addSettingFlag(flags, "watch-progress-notify-interval", Setting.CLIENT_WATCH_PROGRESS_INTERVAL);
    addSettingFlag(
        flags,
        "experimental-watch-progress-notify-interval",
        Setting.CLIENT_WATCH_PROGRESS_INTERVAL);
    addSettingFlag(flags, "listen-metrics-urls", Setting.METRICS_LISTEN);
    addSettingFlag(flags, "log-level", Setting.LOG_LEVEL);
    addSettingFlag(flags, "log-format", Setting.LOG_FORMAT);
    addSecurityFlags(flags);
    EtcdOptions.addTo(flags);
    EtcdFlags.addTo(flags);
    Map<Setting, String> defaults = new EnumMap<>(Setting.class);
    defaults.put(Setting.CLUSTER_TOKEN, "etcd-cluster");
    // In etcd, only the scheme of a URL turns TLS on, and its default URLs use http.
    defaults.put(Setting.CLIENT_LISTEN, "http://" + Setting.CLIENT_LISTEN.defaultValue());
    defaults.put(Setting.PEER_LISTEN, "http://" + Setting.PEER_LISTEN.defaultValue());
    defaults.put(Setting.AUTH_CERTIFICATE_USERS, "false");
    defaults.put(Setting.SECURITY_INSECURE_BIND, "true");
    return new Dialect(
        "trimaran etcd",
        "ETCD_",
        Collections.unmodifiableMap(flags),
        Collections.unmodifiableMap(defaults));
  }

  private static void addSecurityFlags(Map<String, FlagKind> flags) {
    addSettingFlag(flags, "cert-file", Setting.TLS_CERT);
    addSettingFlag(flags, "key-file", Setting.TLS_KEY);
    addSettingFlag(flags, "trusted-ca-file", Setting.TLS_CA);
    addSettingFlag(flags, "client-crl-file", Setting.TLS_CRL);
    addSettingFlag(flags, "client-cert-file", Setting.TLS_CLIENT_CERT);
    addSettingFlag(flags, "client-key-file", Setting.TLS_CLIENT_KEY);
    addSettingFlag(flags, "auto-tls", Setting.TLS_AUTO);
    addSettingFlag(flags, "self-signed-cert-validity", Setting.TLS_SELF_SIGNED_YEARS);
    addSettingFlag(flags, "cipher-suites", Setting.TLS_CIPHER_SUITES);
    addSettingFlag(flags, "tls-min-version", Setting.TLS_MIN_VERSION);
    addSettingFlag(flags, "tls-max-version", Setting.TLS_MAX_VERSION);
    addSettingFlag(flags, "peer-cert-file", Setting.PEER_TLS_CERT);
    addSettingFlag(flags, "peer-key-file", Setting.PEER_TLS_KEY);
    addSettingFlag(flags, "peer-trusted-ca-file", Setting.PEER_TLS_CA);
    addSettingFlag(flags, "peer-crl-file", Setting.PEER_TLS_CRL);
    addSettingFlag(flags, "peer-client-cert-file", Setting.PEER_TLS_CLIENT_CERT);
    addSettingFlag(flags, "peer-client-key-file", Setting.PEER_TLS_CLIENT_KEY);
    addSettingFlag(flags, "peer-auto-tls", Setting.PEER_TLS_AUTO);
    addSettingFlag(flags, "auth-token-ttl", Setting.AUTH_TOKEN_TTL);
    addSettingFlag(flags, "bcrypt-cost", Setting.AUTH_BCRYPT_COST);
    // The remaining flags are specific to Trimaran.
    addSettingFlag(flags, "tls-mode", Setting.TLS_MODE);
    addSettingFlag(flags, "peer-tls-mode", Setting.PEER_TLS_MODE);
    addSettingFlag(flags, "auth-root-password-file", Setting.AUTH_ROOT_PASSWORD_FILE);
    addSettingFlag(flags, "etcd-version", Setting.CLIENT_ETCD_VERSION);
  }

  private static void addSettingFlag(Map<String, FlagKind> flags, String name, Setting setting) {
    flags.put(name, new FlagKind.SettingFlag(setting));
  }
}
