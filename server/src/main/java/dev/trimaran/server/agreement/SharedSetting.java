package dev.trimaran.server.agreement;

import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.config.Setting;
import dev.trimaran.server.config.TlsConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * One node's value of a setting that members compare. Any process that reaches the peer port can
 * read the value, so it must never be derived from a password.
 *
 * @param value the value in a form that later releases must keep, or {@link #OFF}
 */
record SharedSetting(Setting setting, Rule rule, String value) {
  /**
   * The value of a feature that is not enabled. A node may enable a feature that its peers lack, so
   * that a rolling restart can enable it everywhere.
   */
  static final String OFF = "off";

  /** How the values of two members must be related. */
  enum Rule {
    /** The values must be equal. */
    EQUAL,
    /** Both nodes must have the feature enabled, with any value. */
    ENABLED,

    /** The values list fingerprints. Each node must have the first key of the other node. */
    KEYS,
    /** A difference endangers no data, and is only logged. */
    ADVISORY
  }

  /**
   * Returns the settings of the roles that a node runs.
   *
   * @param foundsCache whether the node may be the one that creates the cache's ownership table
   */
  static List<SharedSetting> of(ServerConfig config, boolean foundsCache) {
    List<SharedSetting> all = new ArrayList<>();
    if (config.roles().contains(Role.EVENTS)) {
      ServerConfig.Events events = config.events();
      String keys =
          events.masterKeys().map(each -> String.join(",", each.fingerprints())).orElse(OFF);
      all.add(new SharedSetting(Setting.EVENTS_MASTER_KEY_FILE, Rule.KEYS, keys));
      all.add(equal(Setting.EVENTS_AUTHENTICATION, events.authentication() ? "on" : OFF));
      all.add(advisory(Setting.EVENTS_MAX_EVENT_BYTES, events.limits().eventBytes()));
      all.add(advisory(Setting.EVENTS_MAX_APPEND_BYTES, events.limits().appendBytes()));
    }
    if (config.roles().contains(Role.KV)) {
      all.add(advisory(Setting.STORE_QUOTA_BYTES, config.store().quotaBytes()));
      all.add(advisory(Setting.STORE_AUTO_COMPACTION_RETENTION, retention(config)));
      // These two policies report the same retention.
      if (config.store().retention() instanceof HistoryRetention.ClusterDefault) {
        all.add(advisory(Setting.STORE_AUTO_COMPACTION_MODE, OFF));
      } else if (config.store().retention() instanceof HistoryRetention.All) {
        all.add(advisory(Setting.STORE_AUTO_COMPACTION_MODE, "periodic with the retention 0"));
      }
      all.add(advisory(Setting.CLIENT_MAX_REQUEST_BYTES, config.client().maxRequestBytes()));
      all.add(advisory(Setting.CLIENT_MAX_TXN_OPS, config.client().maxTxnOps()));
      all.add(
          advisory(Setting.AUTH_CERTIFICATE_USERS, config.security().auth().certificateUsers()));
    }
    if (config.cache().ring().isPresent()) {
      var node = config.cache().ring().get().node();
      String shards = Integer.toString(node.shape().shards());
      all.add(
          new SharedSetting(Setting.CACHE_SHARDS, foundsCache ? Rule.EQUAL : Rule.ENABLED, shards));
      all.add(equal(Setting.CACHE_DATABASES, config.cache().config().memory().databases()));
      if (foundsCache) { // Later, each node compares its setting with the stored factor.
        all.add(equal(Setting.CACHE_COPIES, node.shape().copies()));
      }
      all.add(advisory(Setting.CACHE_MIN_COPIES, node.rules().minCopies()));
      all.add(advisory(Setting.CACHE_FAILURE_TIMEOUT, node.rules().timeoutMs() + "ms"));
      all.add(advisory(Setting.CACHE_WRITE_CONSISTENCY, node.defaultConsistency().write()));
      all.add(advisory(Setting.CACHE_READ_CONSISTENCY, node.defaultConsistency().read()));
    } else if (config.roles().contains(Role.CACHE)) {
      all.add(equal(Setting.CACHE_SHARDS, OFF));
    }
    all.add(
        advisory(
            Setting.TLS_CLIENT_AUTH,
            config
                .security()
                .clients()
                .map(TlsConfig::clientAuth)
                .orElse(TlsConfig.ClientAuth.NONE)));
    return List.copyOf(all);
  }

  private static String retention(ServerConfig config) {
    return switch (config.store().retention()) {
      case HistoryRetention.Bounded(var period) -> "at most " + period.duration().toSeconds() + "s";
      case HistoryRetention.All _ -> "0";
      case HistoryRetention.ClusterDefault _ -> "0"; // As release 0.8.0 reports it.
      case HistoryRetention.WithinQuota _ -> "0 in the mode bounded";
      case HistoryRetention.Revisions(long count) -> count + " revisions";
      case HistoryRetention.Period(Duration period) -> period.toSeconds() + "s";
    };
  }

  private static SharedSetting equal(Setting setting, Object value) {
    return new SharedSetting(setting, Rule.EQUAL, value.toString());
  }

  private static SharedSetting advisory(Setting setting, Object value) {
    return new SharedSetting(setting, Rule.ADVISORY, value.toString().toLowerCase(Locale.ROOT));
  }

  boolean matches(String other) {
    if (rule == Rule.ENABLED) {
      return !other.equals(OFF);
    }
    if (rule != Rule.KEYS) {
      return value.equals(other);
    }
    List<String> ours = List.of(value.split(",", -1));
    List<String> theirs = List.of(other.split(",", -1));
    return ours.contains(theirs.getFirst()) && theirs.contains(ours.getFirst());
  }

  /** Describes the difference between this value on {@code self} and the value on {@code peer}. */
  String difference(String self, String peer, String other) {
    return "%s has %s, but %s has %s".formatted(self, describe(value), peer, describe(other));
  }

  private String describe(String any) {
    if (rule == Rule.KEYS) {
      return any.equals(OFF) ? "no master key" : "the master key fingerprints [" + any + "]";
    }
    return any.equals(OFF) ? "no --" + setting.flag() : "--" + setting.flag() + " " + any;
  }

  String remedy() {
    String change =
        switch (setting) {
          case EVENTS_MASTER_KEY_FILE ->
              "To rotate the key, first add the new key as the second line on every member";
          case CACHE_SHARDS -> "Once the cluster runs, 'trimaran ring shard' shards it";
          case CACHE_COPIES ->
              "Once the cluster runs, 'trimaran ring replication-factor' changes it";
          default -> "To change the setting for the whole cluster, see docs/operations/members.md";
        };
    return "Start this node with the --%s of the other members. %s"
        .formatted(setting.flag(), change);
  }
}
