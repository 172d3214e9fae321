package dev.trimaran.server.config;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** All server settings, each with its configuration file key, flag, default and help text. */
public enum Setting {
  ROLES(
      "server.roles",
      "roles",
      "kv",
      "Comma-separated list of the systems that this node runs: kv (the key-value store), events"
          + " (the event store) and cache."),
  NAME("member.name", "name", "default", "Name of this node. It must be unique in the cluster."),
  DATA_DIR(
      "member.data-dir",
      "data-dir",
      "",
      "Directory for this node's data. Default: NAME.trimaran, where NAME is the node's name."),
  CLIENT_LISTEN(
      "client.listen",
      "listen-client",
      "127.0.0.1:2379",
      "Comma-separated addresses to listen on for clients of the key-value store (etcd API, over"
          + " gRPC and HTTP)."),
  CLIENT_ADVERTISE(
      "client.advertise",
      "advertise-client",
      "",
      "Comma-separated addresses at which clients can reach this node's key-value store. They are"
          + " published in the cluster's member list. Default: the client listen addresses."),
  CLIENT_MAX_REQUEST_BYTES(
      "client.max-request-bytes",
      "max-request-bytes",
      "1572864",
      "Maximum size of a client request, in bytes."),
  CLIENT_MAX_TXN_OPS(
      "client.max-txn-ops",
      "max-txn-ops",
      "128",
      "Maximum number of operations in one transaction."),
  CLIENT_MAX_CONCURRENT_STREAMS(
      "client.max-concurrent-streams",
      "max-concurrent-streams",
      "4294967295",
      "Maximum number of concurrent gRPC calls on one client connection."),
  CLIENT_WATCH_PROGRESS_INTERVAL(
      "client.watch-progress-interval",
      "watch-progress-interval",
      "10m",
      "Interval between progress notifications, which report the current revision to a watch that"
          + " has had no events. A client must enable them when it creates the watch."),
  PEER_LISTEN(
      "peer.listen",
      "listen-peer",
      "127.0.0.1:2380",
      "Address to listen on for Raft traffic from other members."),
  PEER_ADVERTISE(
      "peer.advertise",
      "advertise-peer",
      "",
      "Address at which other members reach this node. Default: this node's address in"
          + " --initial-cluster, or the peer listen address if --initial-cluster is not set."),
  CLUSTER_INITIAL(
      "cluster.initial",
      "initial-cluster",
      "",
      "Names and peer addresses of the founding members, as a comma-separated list of"
          + " name=host:port. The list must be the same on every founder. Default: a single-node"
          + " cluster."),
  CLUSTER_JOIN(
      "cluster.join",
      "join",
      "",
      "Comma-separated peer addresses of running members. A node with an empty data directory joins"
          + " their cluster, and waits until 'trimaran member add' has added it."),
  CLUSTER_TOKEN(
      "cluster.token",
      "initial-cluster-token",
      "trimaran",
      "Arbitrary text that is included in the cluster ID, so that two clusters with the same"
          + " addresses get different IDs. Use the same token on every member."),
  CLUSTER_STATE(
      "cluster.state",
      "initial-cluster-state",
      "new",
      "What to do if the data directory is empty: 'new' starts a new cluster, 'existing' joins as"
          + " a member that was added and otherwise exits with an error, and"
          + " 'rejoin' recovers a member that has lost its data."),
  CLUSTER_FORCE_NEW(
      "cluster.force-new",
      "force-new-cluster",
      "false",
      "Makes this node the only member before it starts, as 'trimaran server --recover --yes' does."
          + " Writes may be lost. The flag acts only once, until the node is started without it."),
  RAFT_HEARTBEAT_MS(
      "raft.heartbeat-interval-ms",
      "heartbeat-interval-ms",
      "100",
      "Time between the leader's heartbeats, in milliseconds."),
  RAFT_ELECTION_MS(
      "raft.election-timeout-ms",
      "election-timeout-ms",
      "1000",
      "Time without a heartbeat before a follower starts an election, in milliseconds. It must be"
          + " at least five heartbeat intervals."),
  RAFT_SNAPSHOT_COUNT(
      "raft.snapshot-count",
      "snapshot-count",
      "100000",
      "Number of Raft log entries between two snapshots."),
  RAFT_SCRUB_INTERVAL(
      "raft.scrub-interval",
      "scrub-interval",
      "24h",
      "Time between two passes of the scrub, which verifies the checksums of the Raft groups' files"
          + " and repairs damaged files. 0 turns the scrub off."),
  RAFT_SCRUB_RATE(
      "raft.scrub-rate",
      "scrub-rate",
      "8mb",
      "Maximum number of bytes per second that the scrub reads in each Raft group."),
  RAFT_CONSENSUS(
      "raft.consensus",
      "consensus",
      "",
      "Class name of a ConsensusFactory. Use it to run the key-value store on your own Raft"
          + " implementation, such as one written for the 'trimaran learn' course. Default: the"
          + " built-in Raft."),
  RAFT_CONSENSUS_PATH(
      "raft.consensus-path",
      "consensus-path",
      "",
      "Class path (directories and JAR files) from which to load the --consensus class."),
  STORE_QUOTA_BYTES(
      "store.quota-bytes",
      "quota-bytes",
      "2147483648",
      "Maximum size of the key-value store, in bytes. Above this size, the store rejects new"
          + " data."),
  STORE_AUTO_COMPACTION_MODE(
      "store.auto-compaction-mode",
      "auto-compaction-mode",
      "periodic",
      "How to interpret --auto-compaction-retention: 'periodic' keeps history for a period of time,"
          + " and 'revision' keeps a number of revisions."),
  STORE_AUTO_COMPACTION_RETENTION(
      "store.auto-compaction-retention",
      "auto-compaction-retention",
      "0",
      "How much of the key-value store's history automatic compaction keeps. In periodic mode, give"
          + " a number of hours or a duration such as 30m. In revision mode, give a number of"
          + " revisions. The value 0 disables automatic compaction."),
  CACHE_LISTEN(
      "cache.listen",
      "cache-listen",
      "127.0.0.1:6379",
      "Comma-separated addresses to listen on for Redis clients."),
  CACHE_MAX_MEMORY(
      "cache.max-memory",
      "cache-max-memory",
      "0",
      "Memory limit for cached data, such as 512mb. If it is 0, the cache is limited only by the"
          + " size of the Java heap."),
  CACHE_MAX_MEMORY_POLICY(
      "cache.max-memory-policy",
      "cache-max-memory-policy",
      "auto",
      "How the cache chooses keys to evict when it reaches its memory limit: allkeys-s3fifo (the"
          + " S3-FIFO algorithm), or a Redis policy such as noeviction or allkeys-lru. 'auto'"
          + " selects allkeys-s3fifo if --cache-max-memory is set, and noeviction otherwise."),
  CACHE_DATABASES(
      "cache.databases",
      "cache-databases",
      "16",
      "Number of databases that clients can choose with SELECT."),
  CACHE_MAX_CLIENTS(
      "cache.max-clients",
      "cache-max-clients",
      "10000",
      "Maximum number of Redis clients that can be connected at the same time."),
  CACHE_TIMEOUT_SECONDS(
      "cache.timeout-seconds",
      "cache-timeout-seconds",
      "0",
      "Time after which an idle client is disconnected, in seconds. The value 0 disables the"
          + " timeout."),
  CACHE_DIR(
      "cache.dir",
      "cache-dir",
      "",
      "Directory for the cache's snapshots and append-only log. Default: the 'cache' subdirectory"
          + " of the data directory."),
  CACHE_APPEND_ONLY(
      "cache.append-only",
      "cache-append-only",
      "false",
      "Writes every change to an append-only log, which is replayed after a restart."),
  CACHE_APPEND_FSYNC(
      "cache.append-fsync",
      "cache-append-fsync",
      "everysec",
      "When to fsync the append-only log: 'always' (before each reply), 'everysec' (once per"
          + " second) or 'no' (left to the operating system)."),
  CACHE_SAVE(
      "cache.save",
      "cache-save",
      "3600 1 300 100 60 10000",
      "Rules for saving the cache to disk, as pairs of numbers: SECONDS CHANGES. For example, '300"
          + " 100' writes a snapshot after 300 seconds if there were at least 100 changes. An empty"
          + " value disables automatic snapshots."),
  CACHE_PASSWORD("cache.password", "cache-password", "", "Password that Redis clients must send."),
  CACHE_PASSWORD_FILE(
      "cache.password-file",
      "cache-password-file",
      "",
      "File whose first line is the password for Redis clients."),
  CACHE_TLS_CERT(
      "cache.tls-cert",
      "cache-tls-cert",
      "",
      "PEM file with the cache's certificate. Setting it enables TLS."),
  CACHE_TLS_KEY(
      "cache.tls-key", "cache-tls-key", "", "PEM file with the private key for --cache-tls-cert."),
  CACHE_TLS_CA(
      "cache.tls-ca",
      "cache-tls-ca",
      "",
      "PEM file with the certificate of a certificate authority (CA). If this option is set, each"
          + " client must present a certificate signed by that CA."),
  CACHE_KEYSPACE_EVENTS(
      "cache.keyspace-events",
      "cache-keyspace-events",
      "",
      "Keyspace notifications to publish, as letters in the format of Redis's"
          + " notify-keyspace-events setting. For example, Ex announces expired keys."),
  CACHE_DEBUG_COMMAND(
      "cache.debug-command",
      "cache-debug-command",
      "no",
      "Which clients may run the DEBUG command: 'no' (none), 'local' (local clients) or 'yes'"
          + " (all)."),
  CACHE_TRANSPORT(
      "cache.transport",
      "cache-transport",
      "auto",
      "Network I/O implementation: epoll, io_uring or nio. 'auto' uses epoll if it is available."),
  CACHE_VNODES(
      "cache.vnodes",
      "cache-vnodes",
      "",
      "Makes the cache part of a cluster, and sets the number of virtual nodes (shards) into which"
          + " the keys are divided: 1 for an unsharded cluster, or 256 for a sharded cluster. The"
          + " value must be the same on every node and cannot be changed later. Default: a"
          + " standalone cache."),
  // The settings from here through CACHE_DISCARD_DATA are rejected unless CACHE_VNODES is set.
  CACHE_COPIES(
      "cache.copies",
      "cache-copies",
      "2",
      "Replication factor: the number of nodes that store each key, including the primary node."),
  CACHE_MIN_COPIES(
      "cache.min-copies",
      "cache-min-copies",
      "1",
      "Minimum number of in-sync (up-to-date) replicas, including the primary. If fewer replicas"
          + " are in sync, writes with consistency 'quorum' or 'all' are rejected."),
  CACHE_CLUSTER_LISTEN(
      "cache.cluster-listen",
      "cache-cluster-listen",
      "127.0.0.1:7001",
      "Address to listen on for Redis Cluster clients."),
  CACHE_BUS_LISTEN(
      "cache.bus-listen",
      "cache-bus-listen",
      "",
      "Address to listen on for the cluster bus, which carries traffic between cache nodes."
          + " Default: the --cache-cluster-listen address, with 10000 added to the port."),
  CACHE_ADVERTISE(
      "cache.advertise",
      "cache-advertise",
      "",
      "Address at which clients reach the --cache-listen port. Default: the listen address."),
  CACHE_CLUSTER_ADVERTISE(
      "cache.cluster-advertise",
      "cache-cluster-advertise",
      "",
      "Address at which clients reach the --cache-cluster-listen port. Default: the listen"
          + " address."),
  CACHE_BUS_ADVERTISE(
      "cache.bus-advertise",
      "cache-bus-advertise",
      "",
      "Address at which other nodes reach the --cache-bus-listen port. Default: the listen"
          + " address."),
  CACHE_SEEDS(
      "cache.seeds",
      "cache-seeds",
      "",
      "Comma-separated cluster bus addresses (see --cache-bus-listen) of existing nodes. A node"
          + " that is not listed in --initial-cluster contacts these addresses to join the"
          + " cluster."),
  CACHE_ZONE(
      "cache.zone",
      "cache-zone",
      "",
      "Name of the failure zone that this node is in, such as a rack. The replicas of a key are"
          + " placed in different zones."),
  CACHE_WEIGHT(
      "cache.weight",
      "cache-weight",
      "1",
      "Weight of this node, from 1 to 100. A node's share of the keys is proportional to its"
          + " weight."),
  CACHE_FAILURE_TIMEOUT(
      "cache.failure-timeout",
      "cache-failure-timeout",
      "1s",
      "Time after which an unresponsive node is considered failed and other nodes take over its"
          + " keys. The allowed range is 200ms to 1m."),
  CACHE_RESTART_GRACE(
      "cache.restart-grace",
      "cache-restart-grace",
      "1m",
      "How long to wait for a node that was stopped cleanly before its replicas are recreated on"
          + " other nodes. The replicas of a node that crashes are recreated without waiting."),
  CACHE_MOVE_RATE(
      "cache.move-rate",
      "cache-move-rate",
      "64mb",
      "Maximum rate at which this node copies data to new replicas, in bytes per second."),
  CACHE_BACKLOG(
      "cache.backlog",
      "cache-backlog",
      "auto",
      "Size of the replication backlog, in bytes. The backlog keeps recent changes in memory so"
          + " that lagging replicas can catch up. 'auto' selects 64mb or 1/16 of the Java heap,"
          + " whichever is less."),
  CACHE_WRITE_CONSISTENCY(
      "cache.write-consistency",
      "cache-write-consistency",
      "quorum",
      "Consistency level for writes, unless a client selects another level. It determines how many"
          + " replicas must receive a write before the client gets a reply: one, quorum or all."),
  CACHE_READ_CONSISTENCY(
      "cache.read-consistency",
      "cache-read-consistency",
      "one",
      "Consistency level for reads, unless a client selects another level. It determines how many"
          + " replicas must confirm a read: one or quorum."),
  CACHE_RESTORE_PARTIAL(
      "cache.restore-partial",
      "cache-restore-partial",
      "false",
      "Restores a cluster's backup even if its snapshots lack some virtual nodes, which then start"
          + " empty. Without this flag, the restore waits for the missing snapshots."),
  CACHE_DISCARD_DATA(
      "cache.discard-data",
      "cache-discard-data",
      "false",
      "Deletes this node's cached data if the data does not belong to the cluster that the node is"
          + " joining. Without this flag, the cluster rejects such a node."),
  CACHE_CLUSTER_SECRET(
      "cache.cluster-secret",
      "cache-cluster-secret",
      "",
      "Shared secret with which cache nodes authenticate each other."),
  CACHE_CLUSTER_SECRET_FILE(
      "cache.cluster-secret-file",
      "cache-cluster-secret-file",
      "",
      "File whose first line is the secret with which cache nodes authenticate each other. The"
          + " secret must be the same on every node."),
  EVENTS_LISTEN(
      "events.listen",
      "events-listen",
      "127.0.0.1:2113",
      "Address to listen on for event store clients (gRPC and HTTP)."),
  EVENTS_ADVERTISE(
      "events.advertise",
      "events-advertise",
      "",
      "Address at which clients reach this node's event store. Other nodes redirect clients to this"
          + " address. Default: the --events-listen address."),
  EVENTS_TLS_CERT(
      "events.tls-cert",
      "events-tls-cert",
      "",
      "PEM file with the event store's certificate. Setting it enables TLS."),
  EVENTS_TLS_KEY(
      "events.tls-key",
      "events-tls-key",
      "",
      "PEM file with the private key for --events-tls-cert."),
  EVENTS_AUTHENTICATION(
      "events.authentication",
      "events-authentication",
      "auto",
      "Whether clients must authenticate: 'on', 'off' (every client is an administrator) or 'auto'"
          + " (on if TLS is enabled)."),
  EVENTS_ADMIN_PASSWORD(
      "events.admin-password",
      "events-admin-password",
      "",
      "Initial password for the event store's admin user. This setting takes effect only while the"
          + " admin user still has the built-in default password."),
  EVENTS_ADMIN_PASSWORD_FILE(
      "events.admin-password-file",
      "events-admin-password-file",
      "",
      "File whose first line is the initial password for the event store's admin user (see"
          + " --events-admin-password)."),
  EVENTS_MAX_EVENT_BYTES(
      "events.max-event-bytes",
      "events-max-event-bytes",
      "16mb",
      "Maximum size of one event's data and metadata, in bytes."),
  EVENTS_MAX_APPEND_BYTES(
      "events.max-append-bytes",
      "events-max-append-bytes",
      "32mb",
      "Maximum total size of the events in one append request, in bytes. The value cannot exceed"
          + " 32mb."),
  EVENTS_MASTER_KEY(
      "events.master-key",
      "events-master-key",
      "",
      "Comma-separated master keys for encrypting personal data (see --events-master-key-file)."),
  EVENTS_MASTER_KEY_FILE(
      "events.master-key-file",
      "events-master-key-file",
      "",
      "File with the master keys for encrypting personal data. Each person's data is encrypted with"
          + " a separate key, and those keys are encrypted with a master key. Write one master key"
          + " of 64 hexadecimal digits per line, with the current master key first."),
  METRICS_LISTEN(
      "metrics.listen",
      "listen-metrics",
      "",
      "Additional address that serves only metrics and health checks."),
  DASHBOARD_LISTEN(
      "dashboard.listen",
      "dashboard-listen",
      "",
      "Address to listen on for the web dashboard. Default: no dashboard."),
  DASHBOARD_NODES(
      "dashboard.nodes",
      "dashboard-nodes",
      "",
      "Dashboard addresses of all nodes that the dashboard should show, as a comma-separated list"
          + " of name=host:port. Default: only this node."),
  DASHBOARD_PASSWORD(
      "dashboard.password",
      "dashboard-password",
      "",
      "Password for the dashboard. It must be the same on every node."),
  DASHBOARD_PASSWORD_FILE(
      "dashboard.password-file",
      "dashboard-password-file",
      "",
      "File whose first line is the dashboard password."),
  TRACE_BYTES(
      "trace.bytes",
      "trace-bytes",
      "16mb",
      "Size of the flight recorder, an in-memory trace of recent Raft activity. The allowed range"
          + " is 128kb to 1gb, and the value 0 disables the recorder."),
  TRACE_FILE(
      "trace.file",
      "trace-file",
      "",
      "File to which the flight recorder's trace of Raft activity is copied. View it with 'trimaran"
          + " trace open'."),
  CHAOS(
      "chaos.allowed",
      "chaos",
      "false",
      "Enables fault injection, which allows 'trimaran fault' to drop and delay this node's network"
          + " traffic. Never enable it on a node with data that you need to keep."),
  CHAOS_CLUSTER(
      "chaos.cluster",
      "chaos-cluster",
      "",
      "Directory of a local cluster started by 'trimaran up'. The dashboard can then inject faults"
          + " into the nodes of that cluster."),
  SECURITY_INSECURE_BIND(
      "security.insecure-bind",
      "insecure-bind",
      "false",
      "Allows the node to accept connections from other machines even without TLS or"
          + " authentication. Use this flag only on a trusted network."),
  LOG_LEVEL(
      "log.level",
      "log-level",
      "info",
      "Minimum level of log messages: debug, info, warn or error."),
  LOG_FORMAT(
      "log.format", "log-format", "text", "Format of the log on standard error: text or json.");

  private final String key;
  private final String flag;
  private final String defaultValue;
  private final String description;

  Setting(String key, String flag, String defaultValue, String description) {
    this.key = key;
    this.flag = flag;
    this.defaultValue = defaultValue;
    this.description = description;
  }

  /** Returns the key in a configuration file, in the form {@code section.name}. */
  public String key() {
    return key;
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
    return description;
  }

  /** Returns whether the flag may be given without a value. */
  boolean isSwitch() {
    return this == SECURITY_INSECURE_BIND
        || this == CHAOS
        || this == CLUSTER_FORCE_NEW
        || this == CACHE_RESTORE_PARTIAL
        || this == CACHE_APPEND_ONLY
        || this == CACHE_DISCARD_DATA;
  }

  /** Returns whether the value is a secret that must never be printed. */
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
}
