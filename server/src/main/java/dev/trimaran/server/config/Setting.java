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
      "Comma-separated addresses to listen on for etcd clients (gRPC and HTTP)."),
  CLIENT_ADVERTISE(
      "client.advertise",
      "advertise-client",
      "",
      "Client addresses to publish in the member list. Default: the client listen addresses."),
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
      "Interval between progress notifications for an idle watch that requests them."),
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
          + " --initial-cluster, or else the peer listen address."),
  CLUSTER_INITIAL(
      "cluster.initial",
      "initial-cluster",
      "",
      "All members of the cluster, as name=host:port,... with their peer addresses. It must be the"
          + " same on every member. Default: a single-node cluster."),
  CLUSTER_TOKEN(
      "cluster.token",
      "initial-cluster-token",
      "trimaran",
      "Token that distinguishes this cluster from other clusters with the same addresses."),
  CLUSTER_STATE(
      "cluster.state",
      "initial-cluster-state",
      "new",
      "What to do if the data directory is empty: 'new' starts a new cluster, 'existing' exits with"
          + " an error, and 'rejoin' recovers a member that has lost its data."),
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
  RAFT_CONSENSUS(
      "raft.consensus",
      "consensus",
      "",
      "Class name of a ConsensusFactory that runs the key-value store on your own Raft"
          + " implementation from the course. Default: the built-in Raft."),
  RAFT_CONSENSUS_PATH(
      "raft.consensus-path",
      "consensus-path",
      "",
      "Class path (directories and JAR files) from which to load the --consensus class."),
  STORE_QUOTA_BYTES(
      "store.quota-bytes",
      "quota-bytes",
      "2147483648",
      "Size of the key-value store, in bytes, at which it starts to reject writes."),
  STORE_AUTO_COMPACTION_MODE(
      "store.auto-compaction-mode",
      "auto-compaction-mode",
      "periodic",
      "How --auto-compaction-retention is measured: 'periodic' (time) or 'revision' (number of"
          + " revisions)."),
  STORE_AUTO_COMPACTION_RETENTION(
      "store.auto-compaction-retention",
      "auto-compaction-retention",
      "0",
      "How much history automatic compaction keeps: a number of hours, a duration such as 30m, or a"
          + " number of revisions in revision mode. 0 disables automatic compaction."),
  CACHE_LISTEN(
      "cache.listen",
      "cache-listen",
      "127.0.0.1:6379",
      "Comma-separated addresses to listen on for Redis clients."),
  CACHE_MAX_MEMORY(
      "cache.max-memory",
      "cache-max-memory",
      "0",
      "Memory limit for cached data, such as 512mb. With 0, only the heap size limits the cache."),
  CACHE_MAX_MEMORY_POLICY(
      "cache.max-memory-policy",
      "cache-max-memory-policy",
      "auto",
      "Eviction policy at the memory limit: allkeys-s3fifo, or a Redis policy such as noeviction or"
          + " allkeys-lru. 'auto' selects allkeys-s3fifo if --cache-max-memory is set, and"
          + " noeviction otherwise."),
  CACHE_DATABASES(
      "cache.databases",
      "cache-databases",
      "16",
      "Number of databases that clients can choose with SELECT."),
  CACHE_MAX_CLIENTS(
      "cache.max-clients", "cache-max-clients", "10000", "Maximum number of connected clients."),
  CACHE_TIMEOUT_SECONDS(
      "cache.timeout-seconds",
      "cache-timeout-seconds",
      "0",
      "Time after which an idle client is disconnected, in seconds. 0 disables the timeout."),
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
      "When to write snapshots, as pairs of numbers: '300 100' writes a snapshot after 300 seconds"
          + " if there were at least 100 changes. An empty value disables automatic snapshots."),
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
      "PEM file with a certificate authority (CA). If it is set, clients must present a certificate"
          + " signed by this CA."),
  CACHE_KEYSPACE_EVENTS(
      "cache.keyspace-events",
      "cache-keyspace-events",
      "",
      "Keyspace notifications to publish, in the format of Redis's notify-keyspace-events."),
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
      "Enables cluster mode and sets the number of virtual nodes (shards): 1 for an unsharded"
          + " cluster, or 256 for a sharded cluster. It must be the same on every node and cannot"
          + " be changed later. Default: a standalone cache."),
  // The settings from here through CACHE_DISCARD_DATA are rejected unless CACHE_VNODES is set.
  CACHE_COPIES(
      "cache.copies",
      "cache-copies",
      "2",
      "Replication factor: the number of nodes that store each key, including its primary."),
  CACHE_MIN_COPIES(
      "cache.min-copies",
      "cache-min-copies",
      "1",
      "Minimum number of in-sync replicas, including the primary, required to accept a write with"
          + " consistency 'quorum' or 'all'."),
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
      "Comma-separated bus addresses of existing nodes. A node that is not in --initial-cluster"
          + " uses them to join the cluster."),
  CACHE_ZONE(
      "cache.zone",
      "cache-zone",
      "",
      "Zone of this node, such as a rack. The replicas of a key are placed in different zones."),
  CACHE_WEIGHT(
      "cache.weight",
      "cache-weight",
      "1",
      "Relative share of the keys that this node stores, from 1 to 100."),
  CACHE_FAILURE_TIMEOUT(
      "cache.failure-timeout",
      "cache-failure-timeout",
      "1s",
      "Time after which an unresponsive node is considered failed and is replaced, from 200ms to"
          + " 1m."),
  CACHE_MOVE_RATE(
      "cache.move-rate",
      "cache-move-rate",
      "64mb",
      "Maximum rate at which this node sends data to create replicas, in bytes per second."),
  CACHE_BACKLOG(
      "cache.backlog",
      "cache-backlog",
      "auto",
      "Memory for recent changes, from which lagging replicas catch up, in bytes. 'auto' is 64mb or"
          + " 1/16 of the heap, whichever is less."),
  CACHE_WRITE_CONSISTENCY(
      "cache.write-consistency",
      "cache-write-consistency",
      "quorum",
      "Default number of replicas that must have a write before it is acknowledged: one, quorum or"
          + " all."),
  CACHE_READ_CONSISTENCY(
      "cache.read-consistency",
      "cache-read-consistency",
      "one",
      "Default number of replicas that must confirm a read: one or quorum."),
  CACHE_DISCARD_DATA(
      "cache.discard-data",
      "cache-discard-data",
      "false",
      "Deletes local cache data that does not belong to this cluster, so that the node can join."),
  CACHE_CLUSTER_SECRET(
      "cache.cluster-secret",
      "cache-cluster-secret",
      "",
      "Shared secret with which cache nodes authenticate each other."),
  CACHE_CLUSTER_SECRET_FILE(
      "cache.cluster-secret-file",
      "cache-cluster-secret-file",
      "",
      "File whose first line is the cluster secret. It must be the same on every node."),
  EVENTS_LISTEN(
      "events.listen",
      "events-listen",
      "127.0.0.1:2113",
      "Address to listen on for event store clients (gRPC and HTTP)."),
  EVENTS_ADVERTISE(
      "events.advertise",
      "events-advertise",
      "",
      "Address of this node's event store that the cluster advertises to clients. Default: the"
          + " --events-listen address."),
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
      "Password that replaces the default password of the admin user. It is ignored once that"
          + " password has been changed."),
  EVENTS_ADMIN_PASSWORD_FILE(
      "events.admin-password-file",
      "events-admin-password-file",
      "",
      "File whose first line replaces the default password of the admin user."),
  EVENTS_MAX_EVENT_BYTES(
      "events.max-event-bytes",
      "events-max-event-bytes",
      "16mb",
      "Maximum size of one event's data and metadata, in bytes."),
  EVENTS_MAX_APPEND_BYTES(
      "events.max-append-bytes",
      "events-max-append-bytes",
      "32mb",
      "Maximum total size of the events in one append, in bytes. The upper limit is 32mb."),
  EVENTS_MASTER_KEY(
      "events.master-key",
      "events-master-key",
      "",
      "Comma-separated master keys, which protect the keys that encrypt personal data."),
  EVENTS_MASTER_KEY_FILE(
      "events.master-key-file",
      "events-master-key-file",
      "",
      "File with the master keys that protect the keys that encrypt personal data. Each line is one"
          + " key of 64 hexadecimal digits, and the current key comes first."),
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
      "Dashboard addresses of all nodes, as name=host:port,... Default: only this node."),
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
      "Memory for the flight recorder, which keeps a trace of recent Raft activity, from 128kb to"
          + " 1gb. 0 disables the recorder."),
  TRACE_FILE(
      "trace.file", "trace-file", "", "File to which the trace of Raft activity is also written."),
  CHAOS(
      "chaos.allowed",
      "chaos",
      "false",
      "Allows 'trimaran fault' to drop and delay this node's network traffic. Never enable it for"
          + " data that you need to keep."),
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
      "Allows listening on addresses other than loopback without TLS or authentication. Use it only"
          + " on a trusted network."),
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
   * Returns the help text. It describes the default only if that is derived from other settings.
   */
  public String description() {
    return description;
  }

  /** Returns whether the flag may be given without a value. */
  boolean isSwitch() {
    return this == SECURITY_INSECURE_BIND
        || this == CHAOS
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

  static Optional<Setting> ofFlag(String flag) {
    return List.of(values()).stream().filter(s -> s.flag.equals(flag)).findFirst();
  }
}
