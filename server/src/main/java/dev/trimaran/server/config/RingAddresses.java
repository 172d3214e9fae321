package dev.trimaran.server.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The listen addresses and advertised addresses of a cache cluster node. The node has three TCP
 * ports: the <em>plain</em> port for ordinary Redis clients, the <em>cluster</em> port for Redis
 * Cluster clients, and the <em>bus</em> port for traffic between nodes.
 */
final class RingAddresses {

  /** The offset from the cluster port to the default bus port, as in Redis Cluster. */
  private static final int BUS_PORT_OFFSET = 10_000;

  private static final int MAX_PORT = 65_535;

  private final ResolvedSettings settings;
  private final SettingParser parser;
  private final String name;
  private final List<MemberSpec> voters;
  private final HostPort plainListen;
  private final HostPort clusterListen;
  private final HostPort busListen;

  RingAddresses(
      ResolvedSettings settings, SettingParser parser, String name, List<MemberSpec> voters) {
    this.settings = settings;
    this.parser = parser;
    this.name = name;
    this.voters = voters;
    List<HostPort> plain = parser.addresses(Setting.CACHE_LISTEN);
    if (plain.isEmpty()) {
      throw new ConfigException(
          settings.sourceName(Setting.CACHE_LISTEN)
              + " is empty; a cache cluster node must listen on this port");
    }
    plainListen = requireFixedPort(Setting.CACHE_LISTEN, plain.getFirst());
    clusterListen = requireFixedPort(Setting.CACHE_CLUSTER_LISTEN);
    busListen = given(Setting.CACHE_BUS_LISTEN).orElseGet(this::defaultBus);
    plain.forEach(address -> requireDistinctPort(Setting.CACHE_LISTEN, address));
    requireDistinctPort(Setting.CACHE_BUS_LISTEN, busListen);
  }

  HostPort clusterListen() {
    return clusterListen;
  }

  HostPort busListen() {
    return busListen;
  }

  HostPort plain() {
    return advertised(Setting.CACHE_ADVERTISE, plainListen);
  }

  HostPort cluster() {
    return advertised(Setting.CACHE_CLUSTER_ADVERTISE, clusterListen);
  }

  HostPort bus() {
    if (given(Setting.CACHE_BUS_ADVERTISE).isEmpty() && busListen.isLoopback()) {
      requireAllNodesLocal();
    }
    return advertised(Setting.CACHE_BUS_ADVERTISE, busListen);
  }

  List<HostPort> seeds() {
    return parser.addresses(Setting.CACHE_SEEDS).stream()
        .map(seed -> requireReachable(Setting.CACHE_SEEDS, seed))
        .toList();
  }

  private List<HostPort> join() {
    return parser.addresses(Setting.CLUSTER_JOIN);
  }

  private HostPort defaultBus() {
    if (clusterListen.port() + BUS_PORT_OFFSET > MAX_PORT) {
      throw settings.error(
          "%s is %s, so the default bus port (10000 higher) would exceed 65535; set --cache-bus-listen",
          Setting.CACHE_CLUSTER_LISTEN, clusterListen);
    }
    return new HostPort(clusterListen.host(), clusterListen.port() + BUS_PORT_OFFSET);
  }

  /**
   * Rejects an address that has the same port number as the cluster port. The numbers must differ
   * even on different interfaces, because the node recognizes Redis Cluster clients by the local
   * port number alone.
   */
  private void requireDistinctPort(Setting setting, HostPort address) {
    if (address.port() == clusterListen.port()) {
      throw settings.error(
          "%s and %s both use port %s; give them different ports",
          setting, Setting.CACHE_CLUSTER_LISTEN, address.port());
    }
  }

  /**
   * Checks that all other nodes are on this machine. Called if the bus listens on a loopback
   * address, which remote nodes could not connect to.
   */
  private void requireAllNodesLocal() {
    Optional<HostPort> other =
        Stream.concat(
                Stream.concat(seeds().stream(), join().stream()),
                voters.stream().flatMap(voter -> voter.peers().stream()))
            .filter(address -> !address.isLoopback() && !address.isWildcard())
            .findFirst();
    if (other.isPresent()) {
      throw new ConfigException(
          "the cache's bus listens on %s, which a node at %s cannot reach; set --cache-cluster-listen to"
                  .formatted(busListen, other.get().host())
              + " an address of this machine that the other nodes can reach");
    }
  }

  /**
   * Returns the address to advertise for one TCP port. If no address is configured and the port
   * listens on the wildcard address, the host is taken from another advertised address of this
   * node.
   */
  private HostPort advertised(Setting setting, HostPort listen) {
    Optional<HostPort> given = given(setting);
    if (given.isPresent() || !listen.isWildcard()) {
      return requireReachable(setting, given.orElse(listen));
    }
    Stream<HostPort> advertised =
        Stream.of(
                Setting.CACHE_CLUSTER_ADVERTISE,
                Setting.CACHE_ADVERTISE,
                Setting.CACHE_BUS_ADVERTISE)
            .flatMap(other -> given(other).stream());
    boolean hasPeers = settings.isGiven(Setting.CLUSTER_INITIAL) || !join().isEmpty();
    Stream<HostPort> asMember =
        voters.stream()
            .filter(voter -> voter.name().equals(name) && hasPeers)
            .flatMap(voter -> voter.peers().stream());
    return Stream.concat(advertised, asMember)
        .filter(address -> !address.isWildcard())
        .findFirst()
        .map(address -> new HostPort(address.host(), listen.port()))
        .orElseThrow(() ->
            settings.error(
                "the cache listens on %s, but must advertise a specific host; set %s to HOST:%s",
                listen, setting, listen.port()));
  }

  private Optional<HostPort> given(Setting setting) {
    return settings.text(setting).isEmpty()
        ? Optional.empty()
        : Optional.of(requireFixedPort(setting));
  }

  private HostPort requireFixedPort(Setting setting) {
    return requireFixedPort(setting, parser.singleAddress(setting));
  }

  private HostPort requireFixedPort(Setting setting, HostPort address) {
    if (address.port() == 0) {
      throw settings.error(
          "%s is %s; other nodes must know this port, so set a fixed port number",
          setting, address);
    }
    return address;
  }

  private HostPort requireReachable(Setting setting, HostPort address) {
    if (address.isWildcard()) {
      throw settings.error(
          "%s is %s, a wildcard address that cannot be connected to; specify a host",
          setting, address);
    }
    return requireFixedPort(setting, address);
  }
}
