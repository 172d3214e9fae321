package dev.trimaran.operations.local.layout;

import dev.trimaran.base.codec.Address;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.failure.Failures;
import dev.trimaran.client.failure.Phrase;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.ClusterFiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The layout of a local cluster: its nodes, their address and their TCP ports. Each port of node
 * {@code i} is the corresponding port of node 1 plus {@code 10 * (i - 1)}.
 *
 * @param nodes the number of founding nodes, from 1 to {@link #MAX_NODES}. Their numbers are never
 *     reused, because {@code --initial-cluster} keeps naming them
 * @param host the address that all nodes listen on
 * @param portBase the client port of node 1; its peer port is one higher
 * @param cachePort the cache port of node 1, or 0 if there is no cache
 * @param eventsPort the event store port of node 1, or 0 if there is no event store
 * @param ring the cache cluster, or {@link Ring#NONE} if only node 1 serves the cache
 * @param raftNodes the numbers of the nodes that are currently members of the Raft groups
 */
public record Layout(
    int nodes,
    String host,
    int portBase,
    int cachePort,
    int eventsPort,
    Ring ring,
    List<Integer> raftNodes) {

  public static final int MAX_NODES = 9;

  /**
   * Maximum number of nodes, including nodes that joined later or that {@code ring add} started.
   */
  public static final int MAX_TOTAL_NODES = ClusterFiles.MAX_TOTAL_NODES;

  public static final int PORT_STRIDE = ClusterFiles.PORT_STRIDE;
  public static final int DEFAULT_PORT_BASE = 2379;
  public static final int MAX_PORT = 65_535;

  /**
   * The highest port that node 1 can use without pushing the ports of the other nodes above 65535.
   */
  private static final int MAX_FIRST_NODE_PORT = MAX_PORT - PORT_STRIDE * MAX_TOTAL_NODES;

  /** Offset of the cache port from the client port, which gives 6379 by default. */
  private static final int CACHE_PORT_OFFSET = 4000;

  /** Offset of the cache's cluster port from the client port, which gives 7001 by default. */
  private static final int CLUSTER_PORT_OFFSET = 4622;

  /** Offset of the dashboard port from the client port, which gives 7070 by default. */
  private static final int DASHBOARD_PORT_OFFSET = 4691;

  /** Distance of the event store port below the client port, which gives 2113 by default. */
  private static final int EVENTS_PORT_OFFSET = 266;

  /**
   * The configuration of the cache cluster, which consists of the caches of all nodes.
   *
   * @param shards the number of shards, 1 or 256
   * @param clusterPort the port on which node 1 serves Redis Cluster clients. The next port is the
   *     bus port, which the cache nodes use to communicate with each other. Redis's convention of
   *     adding 10,000 is not used, because the result would collide with the cluster port of a
   *     second local cluster started with {@code --port-base 12379}
   * @param added the node numbers of the cache-only nodes that {@code trimaran ring add} has added
   */
  public record Ring(int shards, int clusterPort, List<Integer> added) {

    public static final Ring NONE = new Ring(0, 0, List.of());

    public Ring {
      added = added.stream().distinct().sorted().toList();
    }
  }

  public Layout {
    requireNodeCount(nodes);
    raftNodes = raftNodes.stream().distinct().sorted().toList();
    int lastRaftNode = Math.max(nodes, raftNodes.isEmpty() ? 0 : raftNodes.getLast());
    int all = Math.max(lastRaftNode, ring.added().isEmpty() ? 0 : ring.added().getLast());
    if (eventsPort != 0) {
      requirePorts(Phrase.EVENTS_PORT, eventsPort, PORT_STRIDE * (lastRaftNode - 1));
    }
    if (cachePort != 0) {
      requirePorts(Phrase.CACHE_PORT, cachePort, 0);
    }
    requirePorts(Phrase.PORT_BASE, portBase, PORT_STRIDE * (all - 1) + 1);
    if (ring.shards() != 0) {
      requirePorts(Phrase.CACHE_PORT, cachePort, PORT_STRIDE * (all - 1));
      requirePorts(Phrase.CACHE_CLUSTER_PORT, ring.clusterPort(), PORT_STRIDE * (all - 1) + 1);
    }
  }

  /** Creates the layout of a cluster whose members are its founding nodes. */
  public Layout(int nodes, String host, int portBase, int cachePort, int eventsPort, Ring ring) {
    this(nodes, host, portBase, cachePort, eventsPort, ring, foundingNumbers(nodes));
  }

  /** Creates a layout without a cache cluster. */
  public Layout(int nodes, String host, int portBase, int cachePort, int eventsPort) {
    this(nodes, host, portBase, cachePort, eventsPort, Ring.NONE);
  }

  public static void requireNodeCount(int nodes) {
    if (nodes < 1 || nodes > MAX_NODES) {
      throw Failures.mentioning(
          TrimaranException.usage(
              Phrase.NODE_COUNT + " is " + nodes + ", but a local cluster has 1 to 9 nodes",
              Phrase.NODE_COUNT + " 3"),
          Phrase.NODE_COUNT);
    }
  }

  private static List<Integer> foundingNumbers(int nodes) {
    requireNodeCount(nodes);
    return IntStream.rangeClosed(1, nodes).boxed().toList();
  }

  private static void requirePorts(Phrase setting, int first, int span) {
    if (first < 1 || first > MAX_PORT - span) {
      throw Failures.mentioning(
          TrimaranException.usage(
              setting
                  + " "
                  + first
                  + " needs ports up to "
                  + ((long) first + span)
                  + ", but ports must be from 1 to 65535",
              "choose a " + setting + " between 1 and " + (MAX_PORT - span)),
          setting);
    }
  }

  /** Returns the default cache port of node 1. */
  public static int cachePort(int portBase) {
    return offsetPort(portBase, CACHE_PORT_OFFSET, 2);
  }

  /** Returns the default port on which node 1 serves Redis Cluster clients. */
  public static int clusterPort(int portBase) {
    return offsetPort(portBase, CLUSTER_PORT_OFFSET, 5);
  }

  /**
   * Returns {@code port + preferredOffset} if that leaves room below 65536 for the ports of the
   * other nodes, and {@code port + fallbackOffset} otherwise.
   */
  private static int offsetPort(int port, int preferredOffset, int fallbackOffset) {
    return port
        + (port + preferredOffset <= MAX_FIRST_NODE_PORT ? preferredOffset : fallbackOffset);
  }

  /** Returns the default event store port of node 1. */
  public static int eventsPort(int portBase) {
    return portBase > EVENTS_PORT_OFFSET
        ? portBase - EVENTS_PORT_OFFSET
        : portBase + EVENTS_PORT_OFFSET;
  }

  /** Returns the dashboard port of node 1. */
  public static int dashboardPort(int portBase) {
    return offsetPort(portBase, DASHBOARD_PORT_OFFSET, 8);
  }

  public int dashboardPort(Member member) {
    return dashboardPort(portBase) + member.clientPort() - portBase;
  }

  /**
   * Returns the dashboard address. It is always a loopback address, because the dashboard has no
   * password unless the cluster is secure.
   */
  public String dashboard(Member member) {
    return "127.0.0.1:" + dashboardPort(member);
  }

  public boolean hasRing() {
    return ring.shards() != 0;
  }

  /** Returns whether the cluster is a single node with a standalone cache. */
  public boolean hasLoneStandaloneCache() {
    return !hasRing() && cachePort != 0 && raftNodes.equals(List.of(1));
  }

  public Layout with(Ring next) {
    return new Layout(nodes, host, portBase, cachePort, eventsPort, next, raftNodes);
  }

  public Layout withRaftNodes(List<Integer> next) {
    return new Layout(nodes, host, portBase, cachePort, eventsPort, ring, next);
  }

  /** Returns whether the members of the Raft groups differ from the founding nodes. */
  boolean hasChangedMembers() {
    return !raftNodes.equals(foundingNumbers(nodes));
  }

  public Layout withAdded(List<Integer> added) {
    return with(new Ring(ring.shards(), ring.clusterPort(), added));
  }

  /** Returns the nodes that founded the cluster, including the nodes that were removed since. */
  public List<Member> founders() {
    return foundingNumbers(nodes).stream().map(this::member).toList();
  }

  /** Returns the current members of the Raft groups. */
  public List<Member> raftMembers() {
    return raftNodes.stream().map(this::member).toList();
  }

  /** Formats each member of the Raft groups, and joins the results with commas. */
  public String joinRaftMembers(Function<Member, String> formatter) {
    return raftMembers().stream().map(formatter).collect(Collectors.joining(","));
  }

  /** Returns the members of the Raft groups, followed by the cache-only nodes. */
  public List<Member> members() {
    return Stream.concat(raftMembers().stream(), ring.added().stream().map(this::member)).toList();
  }

  /** Returns the {@code host:port} of a system on each node that runs it. */
  public List<String> endpoints(Service service) {
    Stream<String> addresses =
        switch (service) {
          case KV -> raftMembers().stream().map(Member::client);
          case CACHE -> members().stream().map(Member::cache);
          case EVENTS -> raftMembers().stream().map(Member::events);
        };
    return addresses.filter(address -> !address.isEmpty()).toList();
  }

  /** Returns the name and ports for a node number, whether or not that node exists. */
  public Member member(int number) {
    int offset = PORT_STRIDE * (number - 1);
    boolean isRaftMember = number <= nodes || raftNodes.contains(number);
    return new Member(
        "n" + number,
        host,
        portBase + offset,
        isRaftMember ? portBase + offset + 1 : 0,
        hasRing() || number == 1 ? cachePort + offset : 0,
        isRaftMember && eventsPort != 0 ? eventsPort + offset : 0,
        hasRing() ? ring.clusterPort() + offset : 0,
        hasRing() ? ring.clusterPort() + offset + 1 : 0);
  }

  /**
   * The name and ports of one node. An unused port is 0, and the corresponding address is empty.
   *
   * @param name the node name, such as n1
   * @param clientPort the port of the key-value store. A cache-only node has no key-value store,
   *     and uses this port for health probes and metrics
   */
  public record Member(
      String name,
      String host,
      int clientPort,
      int peerPort,
      int cachePort,
      int eventsPort,
      int clusterPort,
      int busPort) {

    /**
     * Returns whether the node was added by {@code trimaran ring add}. Such a node runs only the
     * cache and belongs to no Raft group.
     */
    public boolean isAdded() {
      return peerPort == 0;
    }

    public int number() {
      return Integer.parseInt(name.substring(1));
    }

    public String client() {
      return address(clientPort);
    }

    /** Returns the address for Redis clients. */
    public String cache() {
      return address(cachePort);
    }

    /** Returns the address for Redis Cluster clients. */
    public String cluster() {
      return address(clusterPort);
    }

    /** Returns the address to which other cache nodes connect. */
    public String bus() {
      return address(busPort);
    }

    /** Returns the address for event store clients. */
    public String events() {
      return address(eventsPort);
    }

    /**
     * Returns the address for event store clients that use TLS. Node.js rejects an IP address as
     * the name of a TLS server, and every node's certificate includes {@code localhost}.
     */
    public String secureEvents() {
      return host.equals("127.0.0.1") ? "localhost:" + eventsPort : events();
    }

    public String peer() {
      return address(peerPort);
    }

    /** Returns the node's addresses, keyed by their JSON field names. */
    public Map<String, String> addresses() {
      Map<String, String> all = new LinkedHashMap<>();
      all.put(isAdded() ? "metrics" : "client", client());
      all.put("peer", peer());
      all.put("cache", cache());
      all.put("cache_cluster", cluster());
      all.put("cache_bus", bus());
      all.put("events", events());
      all.values().removeIf(String::isEmpty);
      return all;
    }

    private String address(int port) {
      return port == 0 ? "" : Address.format(host, port);
    }
  }
}
