package dev.trimaran.server.config;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.cluster.NodeSettings;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.events.core.model.EventLimits;
import dev.trimaran.events.node.vault.MasterKeys;
import dev.trimaran.raft.kv.api.HistoryRetention;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The whole configuration of one server, valid once constructed.
 *
 * @param roles what it serves; at least one
 * @param member this node
 * @param cluster all members
 * @param client the API
 * @param raft consensus
 * @param store the key-value store
 * @param cache the cache, and where its files live
 * @param events the event store
 * @param log what is logged
 * @param inspection how people watch it, and break it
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
    Inspection inspection) {

  public ServerConfig {
    roles = Set.copyOf(roles);
    Checks.argument(!roles.isEmpty(), "a server must have at least one role");
  }

  /** What a server serves. */
  public enum Role {
    /** The replicated key-value store. */
    KV,
    /** The cache. */
    CACHE,
    /** The event store. */
    EVENTS
  }

  /** Whether it replicates anything by Raft. */
  public boolean replicates() {
    return roles.contains(Role.KV)
        || roles.contains(Role.EVENTS)
        || cache.ring().filter(ring -> ring.node().facts().voter()).isPresent();
  }

  /**
   * @param listen where clients connect to
   * @param advertise where clients of other nodes are sent
   * @param tls without it, connections are in clear
   * @param authentication whether users need a password; without, everybody is an administrator
   * @param limits of events and appends
   * @param masterKeys wrap the keys of subjects; without them no event has a subject
   * @param adminPassword for the user admin while it has the default one
   * @param ownPassword whether other machines are served only when admin has a password of its own
   */
  public record Events(
      HostPort listen,
      HostPort advertise,
      Optional<Tls> tls,
      boolean authentication,
      EventLimits limits,
      Optional<MasterKeys> masterKeys,
      Optional<Secret> adminPassword,
      boolean ownPassword) {}

  /** A text that is never shown. */
  public record Secret(String value) {
    @Override
    public String toString() {
      return "a secret";
    }
  }

  /**
   * @param certificate and what leads to its root, PEM
   * @param key private, PEM
   */
  public record Tls(Path certificate, Path key) {}

  /**
   * @param directory where its files live
   * @param config what the cache itself is told
   * @param ring empty for a cache that is alone
   */
  public record Cache(Path directory, CacheConfig config, Optional<Ring> ring) {}

  /**
   * The cache as a node of a cluster.
   *
   * @param clusterListen where clients of Redis Cluster connect to
   * @param busListen where other nodes connect to
   * @param secret that all nodes share; may be empty on loopback
   */
  public record Ring(
      NodeSettings node, HostPort clusterListen, HostPort busListen, Secret secret) {}

  /**
   * @param name unique in the cluster
   * @param dataDir where its files live
   * @param peerListen where peers connect to
   */
  public record Member(String name, Path dataDir, HostPort peerListen) {}

  /** What an empty data directory means. */
  public enum Start {
    /** The cluster begins with it. */
    NEW,
    /** It is the wrong one: refused. */
    EXISTING,
    /** This member has lost what it had, and comes back without a say until it has it again. */
    REJOIN
  }

  /**
   * @param members all members at the first start
   * @param token with the members' addresses, the cluster's identity
   * @param start what an empty data directory means
   */
  public record Cluster(List<MemberSpec> members, String token, Start start) {

    public Cluster {
      members = List.copyOf(members);
    }
  }

  /**
   * @param listen where clients connect to
   * @param advertise what clients are told
   * @param metricsListen a further address for metrics and health alone
   * @param maxRequestBytes largest request taken
   * @param maxTxnOps most operations in one transaction
   * @param maxConcurrentStreams most calls in flight on one connection
   * @param progressInterval between the progress notices of an idle watch
   */
  public record Client(
      List<HostPort> listen,
      List<HostPort> advertise,
      Optional<HostPort> metricsListen,
      int maxRequestBytes,
      int maxTxnOps,
      int maxConcurrentStreams,
      Duration progressInterval) {

    public Client {
      listen = List.copyOf(listen);
      advertise = List.copyOf(advertise);
    }

    /** The advertised addresses as etcd writes them. */
    public List<String> advertisedUrls() {
      return advertise.stream().map(HostPort::url).toList();
    }
  }

  /**
   * @param heartbeat between heartbeats of a leader
   * @param election time without a leader before a node stands; at least five heartbeats
   * @param snapshotCount entries between two snapshots
   */
  public record Raft(
      Duration heartbeat, Duration election, int snapshotCount, Optional<Consensus> consensus) {}

  /**
   * A consensus of one's own, for the key-value store.
   *
   * @param path where the class is, if the server does not have it
   */
  public record Consensus(String className, List<Path> path) {}

  /**
   * @param traceBytes of the flight recorder; 0 for none
   * @param chaos whether it obeys {@code trimaran fault}
   * @param chaosCluster the directory of the local cluster that it belongs to
   */
  public record Inspection(
      Optional<Dashboard> dashboard,
      long traceBytes,
      Optional<Path> traceFile,
      boolean chaos,
      Optional<Path> chaosCluster) {}

  /**
   * @param nodes the dashboards of the cluster, by the names of their nodes
   */
  public record Dashboard(
      HostPort listen, SequencedMap<String, HostPort> nodes, Optional<Secret> password) {}

  /**
   * @param quotaBytes size at which writes are refused
   * @param retention of history
   */
  public record Store(long quotaBytes, HistoryRetention retention) {}

  /**
   * @param level debug, info, warn or error
   * @param json whether lines are JSON objects
   */
  public record Log(String level, boolean json) {}
}
