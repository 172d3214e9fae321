package dev.trimaran.server.config;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.raft.kv.api.config.HistoryRetention;
import dev.trimaran.raft.node.model.ScrubPolicy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The complete, validated configuration of one server.
 *
 * @param roles the systems that the server runs; at least one
 * @param member this node's name, data directory and peer address
 * @param cluster the initial membership
 * @param client the settings of the etcd API
 * @param raft the consensus settings
 * @param store the settings of the key-value store
 * @param cache the settings of the cache
 * @param events the settings of the event store
 * @param log the logging settings
 * @param inspection the settings for the dashboard, tracing and fault injection
 * @param security the settings for TLS and for the key-value store's authentication
 */
public record ServerConfig(
    Set<Role> roles,
    Member member,
    Cluster cluster,
    Client client,
    Raft raft,
    Store store,
    Cache cache,
    Events events,
    Log log,
    Inspection inspection,
    SecurityConfig security) {

  public ServerConfig {
    roles = Set.copyOf(roles);
    Checks.argument(!roles.isEmpty(), "a server must have at least one role");
  }

  /** A system that a server can run. */
  public enum Role {
    /** The replicated key-value store. */
    KV,
    /** The cache. */
    CACHE,
    /** The event store. */
    EVENTS
  }

  /** Returns whether this server runs at least one Raft group. */
  public boolean runsRaftGroup() {
    return roles.contains(Role.KV)
        || roles.contains(Role.EVENTS)
        || cache.ring().filter(ring -> ring.node().facts().voter()).isPresent();
  }

  /** Returns this node's name and peer addresses according to the settings. */
  public MemberSpec selfSpec() {
    return cluster.members().stream()
        .filter(spec -> spec.name().equals(member.name()))
        .findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("the initial cluster does not include this node"));
  }

  /** Returns the other nodes' addresses in {@code cluster.join} and {@code cluster.initial}. */
  public List<HostPort> otherPeers() {
    List<HostPort> own = selfSpec().peers();
    Stream<HostPort> founders = cluster.members().stream().map(spec -> spec.peers().getFirst());
    return Stream.concat(cluster.join().stream(), founders)
        .filter(address -> !own.contains(address))
        .distinct()
        .toList();
  }

  /**
   * The settings of the event store.
   *
   * @param listen the address to listen on for clients
   * @param advertise the address to which other nodes redirect clients
   * @param authentication whether users need a password; if false, every client is an administrator
   * @param limits the size limits for events and appends
   * @param masterKeys the master keys for personal data. Each person's data is encrypted with a
   *     separate key, which in turn is encrypted with a master key. If empty, encryption of
   *     personal data is unavailable.
   * @param adminPassword the password that replaces the admin user's default password
   * @param opsPassword the password that replaces the ops user's default password
   * @param requiresPasswordChange whether remote clients are rejected until the admin user's
   *     default password has been changed
   */
  public record Events(
      HostPort listen,
      HostPort advertise,
      boolean authentication,
      EventLimits limits,
      Optional<MasterKeys> masterKeys,
      Optional<Secret> adminPassword,
      Optional<Secret> opsPassword,
      boolean requiresPasswordChange) {}

  /** A secret string, which {@code toString} does not reveal. */
  public record Secret(String value) {
    @Override
    public String toString() {
      return "a secret";
    }
  }

  /**
   * The settings of the cache.
   *
   * @param directory the directory for the cache's files
   * @param config the configuration passed to the cache
   * @param ring the cluster settings, or empty for a standalone cache
   */
  public record Cache(Path directory, CacheConfig config, Optional<Ring> ring) {}

  /**
   * The settings of a cache cluster node.
   *
   * @param clusterListen the address to listen on for Redis Cluster clients
   * @param busListen the address of the bus, which carries the traffic between nodes
   * @param secret the secret that all nodes share; it may be empty if the bus listens on loopback
   */
  public record Ring(NodeSettings node, HostPort clusterListen, HostPort busListen, Secret secret) {

    /**
     * Rejects settings that are valid only if the cluster has stored another replication factor.
     */
    public void requireValidForNewCluster() {
      if (node.rules().minCopies() > node.shape().copies()) {
        throw new ConfigException(
            ("--cache-min-copies is %s, more than the %s replicas set by --cache-copies, so every"
                    + " write would be rejected; lower it, or raise the replication factor")
                .formatted(node.rules().minCopies(), node.shape().copies()));
      }
    }
  }

  /**
   * The settings that identify this node.
   *
   * @param name the node's name, which is unique in the cluster
   * @param dataDir the directory for the node's files
   * @param peerListen the address to listen on for other members
   */
  public record Member(String name, Path dataDir, HostPort peerListen) {}

  /** How to treat an empty data directory at startup. */
  public enum Start {
    /** Start as a member of a new cluster. */
    NEW,
    /** Join as a member that was added, and otherwise fail because data was expected. */
    EXISTING,
    /**
     * Rejoin as a member that has lost its data. The member does not vote until it has caught up.
     */
    REJOIN
  }

  /**
   * The initial membership of the cluster.
   *
   * @param members the founding members; later members are known only from the member list
   * @param token the token that, together with the members' addresses, determines the cluster ID
   * @param isTokenGiven whether the token was set explicitly
   * @param start how to treat an empty data directory
   * @param join the peer addresses of running members whose cluster an empty directory joins
   */
  public record Cluster(
      List<MemberSpec> members,
      String token,
      boolean isTokenGiven,
      Start start,
      List<HostPort> join) {

    public Cluster {
      members = List.copyOf(members);
      join = List.copyOf(join);
    }
  }

  /**
   * The settings of the etcd API.
   *
   * @param listen the addresses to listen on for clients
   * @param advertise the addresses published in the member list
   * @param metricsListen an additional address that serves only metrics and health checks
   * @param maxRequestBytes the maximum request size
   * @param maxTxnOps the maximum number of operations in a transaction
   * @param maxConcurrentStreams the maximum number of concurrent calls on one connection
   * @param progressInterval the interval between progress notifications for an idle watch
   * @param isListenGiven whether the user has set {@code listen}
   * @param etcdVersion the version to report instead of the built-in one, such as 3.4.23
   */
  public record Client(
      List<HostPort> listen,
      List<HostPort> advertise,
      Optional<HostPort> metricsListen,
      int maxRequestBytes,
      int maxTxnOps,
      int maxConcurrentStreams,
      Duration progressInterval,
      boolean isListenGiven,
      Optional<String> etcdVersion) {

    public Client {
      listen = List.copyOf(listen);
      advertise = List.copyOf(advertise);
    }

    /** Returns the advertised addresses as URLs in etcd's format. */
    public List<String> advertisedUrls() {
      return advertise.stream().map(HostPort::url).toList();
    }
  }

  /**
   * The consensus settings.
   *
   * @param heartbeat the interval between a leader's heartbeats
   * @param election the time without a heartbeat before a follower starts an election; at least
   *     five heartbeat intervals
   * @param snapshotCount the number of log entries between two snapshots
   * @param scrub the schedule on which the files of each group are verified
   */
  public record Raft(
      Duration heartbeat,
      Duration election,
      int snapshotCount,
      ScrubPolicy scrub,
      Optional<Consensus> consensus) {}

  /**
   * A custom consensus implementation for the key-value store.
   *
   * @param className the name of the {@code ConsensusFactory} class
   * @param path the directories and JAR files from which to load that class; may be empty if the
   *     class is on the server's class path
   */
  public record Consensus(String className, List<Path> path) {}

  /**
   * The settings for the dashboard, tracing and fault injection.
   *
   * @param traceBytes the size of the flight recorder (the in-memory trace buffer), or 0 to disable
   *     tracing
   * @param chaos whether the node accepts fault injection commands from {@code trimaran fault}
   * @param chaosCluster the directory of this node's cluster, if the cluster was started with
   *     {@code trimaran up}
   */
  public record Inspection(
      Optional<Dashboard> dashboard,
      long traceBytes,
      Optional<Path> traceFile,
      boolean chaos,
      Optional<Path> chaosCluster) {}

  /**
   * The settings of the dashboard.
   *
   * @param nodes the dashboard address of each node in the cluster, by node name
   */
  public record Dashboard(
      HostPort listen, SequencedMap<String, HostPort> nodes, Optional<Secret> password) {}

  /**
   * The settings of the key-value store.
   *
   * @param quotaBytes the store size at which writes are rejected
   * @param retention how much history to keep
   */
  public record Store(long quotaBytes, HistoryRetention retention) {}

  /**
   * The logging settings.
   *
   * @param level debug, info, warn or error
   * @param json whether each log line is a JSON object
   */
  public record Log(String level, boolean json) {}
}
