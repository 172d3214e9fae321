package dev.trimaran.server.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Everything that can be set, by its key in a file, its flag and its default. */
public enum Setting {
  ROLES(
      "server.roles",
      "roles",
      "kv",
      "what this node is: kv, events, cache, or several with commas"),
  NAME("member.name", "name", "default", "name of this node"),
  DATA_DIR("member.data-dir", "data-dir", "", "directory of its files (default: NAME.trimaran)"),
  CLIENT_LISTEN(
      "client.listen", "listen-client", "127.0.0.1:2379", "addresses that clients connect to"),
  CLIENT_ADVERTISE(
      "client.advertise", "advertise-client", "", "what clients are told (default: the former)"),
  CLIENT_MAX_REQUEST_BYTES(
      "client.max-request-bytes", "max-request-bytes", "1572864", "largest request taken"),
  CLIENT_MAX_TXN_OPS(
      "client.max-txn-ops", "max-txn-ops", "128", "most operations in one transaction"),
  CLIENT_MAX_CONCURRENT_STREAMS(
      "client.max-concurrent-streams",
      "max-concurrent-streams",
      "4294967295",
      "most calls in flight on one connection"),
  CLIENT_WATCH_PROGRESS_INTERVAL(
      "client.watch-progress-interval",
      "watch-progress-interval",
      "10m",
      "after which an idle watch that asks for it is told how far it is"),
  PEER_LISTEN("peer.listen", "listen-peer", "127.0.0.1:2380", "address that peers connect to"),
  PEER_ADVERTISE(
      "peer.advertise", "advertise-peer", "", "what peers are told (default: as in the cluster)"),
  CLUSTER_INITIAL(
      "cluster.initial",
      "initial-cluster",
      "",
      "all members, name=host:port,... (default: this node alone)"),
  CLUSTER_TOKEN(
      "cluster.token", "initial-cluster-token", "trimaran", "tells clusters apart, with the above"),
  CLUSTER_STATE(
      "cluster.state",
      "initial-cluster-state",
      "new",
      "new, existing to insist on old data, or rejoin where this member has lost its data"),
  RAFT_HEARTBEAT_MS(
      "raft.heartbeat-interval-ms", "heartbeat-interval-ms", "100", "between heartbeats"),
  RAFT_ELECTION_MS(
      "raft.election-timeout-ms", "election-timeout-ms", "1000", "without a leader before a vote"),
  RAFT_SNAPSHOT_COUNT(
      "raft.snapshot-count", "snapshot-count", "100000", "entries between two snapshots"),
  RAFT_CONSENSUS(
      "raft.consensus",
      "consensus",
      "",
      "for learners: the class of a ConsensusFactory, which the key-value store then runs on"),
  RAFT_CONSENSUS_PATH(
      "raft.consensus-path", "consensus-path", "", "directories and jars with that class"),
  STORE_QUOTA_BYTES(
      "store.quota-bytes", "quota-bytes", "2147483648", "size at which writes are refused"),
  STORE_AUTO_COMPACTION_MODE(
      "store.auto-compaction-mode",
      "auto-compaction-mode",
      "periodic",
      "what the following counts: periodic (time) or revision"),
  STORE_AUTO_COMPACTION_RETENTION(
      "store.auto-compaction-retention",
      "auto-compaction-retention",
      "0",
      "history that is kept: 8 (hours), 30m, or so many revisions; 0: all, until a client compacts"),
  CACHE_LISTEN(
      "cache.listen", "cache-listen", "127.0.0.1:6379", "addresses that Redis clients connect to"),
  CACHE_MAX_MEMORY(
      "cache.max-memory", "cache-max-memory", "0", "bytes it may hold, 512mb for example; 0: any"),
  CACHE_MAX_MEMORY_POLICY(
      "cache.max-memory-policy",
      "cache-max-memory-policy",
      "auto",
      "which keys give way: allkeys-s3fifo (auto, with a limit), noeviction, allkeys-lru, ..."),
  CACHE_DATABASES("cache.databases", "cache-databases", "16", "how many numbered databases"),
  CACHE_MAX_CLIENTS("cache.max-clients", "cache-max-clients", "10000", "clients at once"),
  CACHE_TIMEOUT_SECONDS(
      "cache.timeout-seconds",
      "cache-timeout-seconds",
      "0",
      "after which a silent client is disconnected; 0: never"),
  CACHE_DIR("cache.dir", "cache-dir", "", "its files (default: cache in the data directory)"),
  CACHE_APPEND_ONLY("cache.append-only", "cache-append-only", "false", "log every change"),
  CACHE_APPEND_FSYNC(
      "cache.append-fsync",
      "cache-append-fsync",
      "everysec",
      "when the log is forced to disk: always (before the reply), everysec or no"),
  CACHE_SAVE(
      "cache.save",
      "cache-save",
      "3600 1 300 100 60 10000",
      "snapshots: after so many seconds if so many changes, ...; empty: none by itself"),
  CACHE_PASSWORD("cache.password", "cache-password", "", "of clients; not on a command line"),
  CACHE_PASSWORD_FILE(
      "cache.password-file", "cache-password-file", "", "a file whose first line is the password"),
  CACHE_TLS_CERT("cache.tls-cert", "cache-tls-cert", "", "certificate in PEM; turns TLS on"),
  CACHE_TLS_KEY("cache.tls-key", "cache-tls-key", "", "its private key in PEM"),
  CACHE_TLS_CA(
      "cache.tls-ca", "cache-tls-ca", "", "in PEM; clients must show a certificate it has signed"),
  CACHE_KEYSPACE_EVENTS(
      "cache.keyspace-events",
      "cache-keyspace-events",
      "",
      "events that are published, as notify-keyspace-events of Redis"),
  CACHE_DEBUG_COMMAND(
      "cache.debug-command", "cache-debug-command", "no", "who may use DEBUG: no, local or yes"),
  CACHE_TRANSPORT("cache.transport", "cache-transport", "auto", "auto, epoll, io_uring or nio"),
  CACHE_VNODES(
      "cache.vnodes",
      "cache-vnodes",
      "",
      "makes the cache a node of a cluster: 1 keeps all keys together, 256 spreads them"),
  // From here to CACHE_DISCARD_DATA: refused without CACHE_VNODES.
  CACHE_COPIES(
      "cache.copies", "cache-copies", "2", "nodes that hold each key, its primary included"),
  CACHE_MIN_COPIES(
      "cache.min-copies", "cache-min-copies", "1", "fewest copies with which a write is taken"),
  CACHE_CLUSTER_LISTEN(
      "cache.cluster-listen",
      "cache-cluster-listen",
      "127.0.0.1:7001",
      "address that clients of Redis Cluster connect to"),
  CACHE_BUS_LISTEN(
      "cache.bus-listen",
      "cache-bus-listen",
      "",
      "address that other nodes connect to (default: the former, its port + 10000)"),
  CACHE_ADVERTISE("cache.advertise", "cache-advertise", "", "--cache-listen as others reach it"),
  CACHE_CLUSTER_ADVERTISE(
      "cache.cluster-advertise",
      "cache-cluster-advertise",
      "",
      "--cache-cluster-listen as clients reach it"),
  CACHE_BUS_ADVERTISE(
      "cache.bus-advertise",
      "cache-bus-advertise",
      "",
      "--cache-bus-listen as other nodes reach it"),
  CACHE_SEEDS(
      "cache.seeds",
      "cache-seeds",
      "",
      "buses of other nodes, by which one outside --initial-cluster joins"),
  CACHE_ZONE("cache.zone", "cache-zone", "", "copies of a key lie in different zones"),
  CACHE_WEIGHT(
      "cache.weight", "cache-weight", "1", "scales this node's share of the ring, 1 to 100"),
  CACHE_FAILURE_TIMEOUT(
      "cache.failure-timeout",
      "cache-failure-timeout",
      "1s",
      "after which a silent node is replaced"),
  CACHE_MOVE_RATE(
      "cache.move-rate", "cache-move-rate", "64mb", "bytes a second that it sends to make copies"),
  CACHE_BACKLOG(
      "cache.backlog",
      "cache-backlog",
      "auto",
      "bytes of the latest changes, kept for copies that are behind; auto: 64mb, less in a small heap"),
  CACHE_WRITE_CONSISTENCY(
      "cache.write-consistency",
      "cache-write-consistency",
      "quorum",
      "copies that have a write before its reply: one, quorum or all"),
  CACHE_READ_CONSISTENCY(
      "cache.read-consistency",
      "cache-read-consistency",
      "one",
      "copies that confirm a read: one or quorum"),
  CACHE_DISCARD_DATA(
      "cache.discard-data",
      "cache-discard-data",
      "false",
      "drop data that is not this cluster's, and join"),
  CACHE_CLUSTER_SECRET(
      "cache.cluster-secret",
      "cache-cluster-secret",
      "",
      "that nodes prove to each other; not on a command line"),
  CACHE_CLUSTER_SECRET_FILE(
      "cache.cluster-secret-file",
      "cache-cluster-secret-file",
      "",
      "a file whose first line is that secret"),
  EVENTS_LISTEN(
      "events.listen",
      "events-listen",
      "127.0.0.1:2113",
      "address that clients of the event store connect to"),
  EVENTS_ADVERTISE(
      "events.advertise",
      "events-advertise",
      "",
      "where they find this node, as others tell them (default: the former)"),
  EVENTS_TLS_CERT("events.tls-cert", "events-tls-cert", "", "certificate in PEM; turns TLS on"),
  EVENTS_TLS_KEY("events.tls-key", "events-tls-key", "", "its private key in PEM"),
  EVENTS_AUTHENTICATION(
      "events.authentication",
      "events-authentication",
      "auto",
      "whether users need a password: auto (where there is TLS), on, or off: all are admins"),
  EVENTS_ADMIN_PASSWORD(
      "events.admin-password",
      "events-admin-password",
      "",
      "for the user admin, while it has the default one; not on a command line"),
  EVENTS_ADMIN_PASSWORD_FILE(
      "events.admin-password-file",
      "events-admin-password-file",
      "",
      "a file whose first line is that password"),
  EVENTS_MAX_EVENT_BYTES(
      "events.max-event-bytes", "events-max-event-bytes", "16mb", "largest event taken"),
  EVENTS_MAX_APPEND_BYTES(
      "events.max-append-bytes",
      "events-max-append-bytes",
      "32mb",
      "largest append taken, all its events together"),
  EVENTS_MASTER_KEY(
      "events.master-key",
      "events-master-key",
      "",
      "wraps the keys of subjects; not on a command line"),
  EVENTS_MASTER_KEY_FILE(
      "events.master-key-file",
      "events-master-key-file",
      "",
      "a file with master keys, the current one first, 64 hexadecimal digits a line"),
  METRICS_LISTEN(
      "metrics.listen", "listen-metrics", "", "a further address for metrics and health alone"),
  DASHBOARD_LISTEN(
      "dashboard.listen", "dashboard-listen", "", "address of the dashboard (default: none)"),
  DASHBOARD_NODES(
      "dashboard.nodes",
      "dashboard-nodes",
      "",
      "the dashboards of all nodes, name=host:port,... (default: this node alone)"),
  DASHBOARD_PASSWORD(
      "dashboard.password", "dashboard-password", "", "equal on all nodes; not on a command line"),
  DASHBOARD_PASSWORD_FILE(
      "dashboard.password-file",
      "dashboard-password-file",
      "",
      "a file whose first line is that password"),
  TRACE_BYTES("trace.bytes", "trace-bytes", "16mb", "memory for the latest trace of Raft; 0: none"),
  TRACE_FILE("trace.file", "trace-file", "", "a file that gets the trace too"),
  CHAOS("chaos.allowed", "chaos", "false", "obey trimaran fault: never for data that matters"),
  CHAOS_CLUSTER(
      "chaos.cluster",
      "chaos-cluster",
      "",
      "the directory of the local cluster whose nodes the dashboard may hit"),
  SECURITY_INSECURE_BIND(
      "security.insecure-bind",
      "insecure-bind",
      "false",
      "allow addresses beyond loopback without TLS"),
  LOG_LEVEL("log.level", "log-level", "info", "debug, info, warn or error"),
  LOG_FORMAT("log.format", "log-format", "text", "text or json");

  private final String key;
  private final String flag;
  private final String fallback;
  private final String what;

  Setting(String key, String flag, String fallback, String what) {
    this.key = key;
    this.flag = flag;
    this.fallback = fallback;
    this.what = what;
  }

  /** Its key in a file, {@code section.name}. */
  public String key() {
    return key;
  }

  /** Its flag, without dashes. */
  public String flag() {
    return flag;
  }

  /** The default as text; empty when it follows from other settings. */
  public String fallback() {
    return fallback;
  }

  /** One line about it. */
  public String what() {
    return what;
  }

  /** Whether its flag may stand without a value. */
  boolean isSwitch() {
    return this == SECURITY_INSECURE_BIND
        || this == CHAOS
        || this == CACHE_APPEND_ONLY
        || this == CACHE_DISCARD_DATA;
  }

  /** Whether its value is nobody's to read. */
  boolean isSecret() {
    return this == CACHE_PASSWORD
        || this == DASHBOARD_PASSWORD
        || this == CACHE_CLUSTER_SECRET
        || this == EVENTS_MASTER_KEY
        || this == EVENTS_ADMIN_PASSWORD;
  }

  static String variable(String prefix, String flag) {
    return prefix + flag.toUpperCase(Locale.ROOT).replace('-', '_');
  }

  static Optional<Setting> ofKey(String key) {
    return List.of(values()).stream().filter(s -> s.key.equals(key)).findFirst();
  }

  static Optional<Setting> ofFlag(String flag) {
    return List.of(values()).stream().filter(s -> s.flag.equals(flag)).findFirst();
  }
}
