package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.ExitCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The shape of a local cluster: how many nodes, on which address, from which port on. Node {@code
 * i} adds {@code 10 (i - 1)} to each port of node 1.
 *
 * @param nodes that it has begun with, 1 to {@link #MOST_NODES}
 * @param host the address that all nodes listen on
 * @param portBase client port of node 1; its peers' port is the next one
 * @param cachePort of the cache; 0 for none
 * @param eventsPort of the event store; 0 for none
 * @param ring {@link Ring#NONE} where only node 1 serves the cache
 */
record Layout(int nodes, String host, int portBase, int cachePort, int eventsPort, Ring ring) {

  static final int MOST_NODES = 9;

  /** With those that {@code ring add} starts. */
  static final int MOST_WITH_ADDED = 16;

  static final int STRIDE = 10;
  static final int DEFAULT_PORT_BASE = 2379;
  static final int LAST_PORT = 65_535;

  /** The highest port of node 1 that leaves room for all other nodes. */
  private static final int LAST_FIRST_PORT = LAST_PORT - STRIDE * MOST_WITH_ADDED;

  /** From the client port of node 1 to the cache's: 6379 by default. */
  private static final int CACHE_DISTANCE = 4000;

  /** From the client port of node 1 to the cache's cluster port: 7001 by default. */
  private static final int CLUSTER_DISTANCE = 4622;

  /** From the client port of a node to its dashboard: 7070 by default. */
  private static final int DASHBOARD_DISTANCE = 4691;

  /** From the port of the event store on node 1 to its client port: 2113 by default. */
  private static final int EVENTS_DISTANCE = 266;

  /**
   * The caches of all nodes as one cluster.
   *
   * @param vnodes 1 or 256
   * @param clusterPort of node 1, for clients of Redis Cluster. Its bus is the next port, not
   *     10,000 above: that is the cluster port of a second cluster at the port base 12379
   * @param added the numbers of further nodes, which run only the cache
   */
  record Ring(int vnodes, int clusterPort, List<Integer> added) {

    static final Ring NONE = new Ring(0, 0, List.of());

    Ring {
      added = added.stream().distinct().sorted().toList();
    }
  }

  Layout {
    if (nodes < 1 || nodes > MOST_NODES) {
      throw usage("--nodes is " + nodes + ", but a local cluster has 1 to 9 nodes", "--nodes 3");
    }
    int all = ring.added().isEmpty() ? nodes : ring.added().getLast();
    if (eventsPort != 0) {
      requirePorts("--events-port", eventsPort, STRIDE * (nodes - 1));
    }
    if (cachePort != 0) {
      requirePorts("--cache-port", cachePort, 0);
    }
    requirePorts("--port-base", portBase, STRIDE * (all - 1) + 1);
    if (ring.vnodes() != 0) {
      requirePorts("--cache-port", cachePort, STRIDE * (all - 1));
      requirePorts("--cache-cluster-port", ring.clusterPort(), STRIDE * (all - 1) + 1);
    }
  }

  /** Without a ring. */
  Layout(int nodes, String host, int portBase, int cachePort, int eventsPort) {
    this(nodes, host, portBase, cachePort, eventsPort, Ring.NONE);
  }

  private static void requirePorts(String flag, int first, int further) {
    if (first < 1 || first > LAST_PORT - further) {
      throw usage(
          flag
              + " "
              + first
              + " needs ports up to "
              + ((long) first + further)
              + ", but ports must be from 1 to 65535",
          "choose a " + flag + " between 1 and " + (LAST_PORT - further));
    }
  }

  /** The port of the cache where none is chosen. */
  static int cachePort(int portBase) {
    return above(portBase, CACHE_DISTANCE, 2);
  }

  /** The cluster port of node 1 where none is chosen. */
  static int clusterPort(int portBase) {
    return above(portBase, CLUSTER_DISTANCE, 5);
  }

  /** So far above a port, or near it where the ports end before. */
  private static int above(int port, int far, int near) {
    return port + (port + far <= LAST_FIRST_PORT ? far : near);
  }

  /** The port of the event store on node 1 where none is chosen. */
  static int eventsPort(int portBase) {
    return portBase > EVENTS_DISTANCE ? portBase - EVENTS_DISTANCE : portBase + EVENTS_DISTANCE;
  }

  private static CliError usage(String message, String hint) {
    return new CliError(ExitCode.USAGE, "USAGE", message, hint);
  }

  /** The port of the dashboard on node 1. */
  static int dashboardPort(int portBase) {
    return above(portBase, DASHBOARD_DISTANCE, 8);
  }

  int dashboardPort(Member member) {
    return dashboardPort(portBase) + member.clientPort() - portBase;
  }

  /** On loopback, wherever the other ports are: it has no password. */
  String dashboard(Member member) {
    return "127.0.0.1:" + dashboardPort(member);
  }

  boolean hasRing() {
    return ring.vnodes() != 0;
  }

  Layout with(Ring next) {
    return new Layout(nodes, host, portBase, cachePort, eventsPort, next);
  }

  Layout withAdded(List<Integer> added) {
    return with(new Ring(ring.vnodes(), ring.clusterPort(), added));
  }

  /** The nodes that it has begun with: the members of its Raft groups. */
  List<Member> founders() {
    return IntStream.rangeClosed(1, nodes).mapToObj(this::member).toList();
  }

  /** All nodes. */
  List<Member> members() {
    return Stream.concat(founders().stream(), ring.added().stream().map(this::member)).toList();
  }

  /** The place of a node, whether or not there is one. */
  Member member(int number) {
    int offset = STRIDE * (number - 1);
    boolean isFounder = number <= nodes;
    return new Member(
        "n" + number,
        host,
        portBase + offset,
        isFounder ? portBase + offset + 1 : 0,
        hasRing() || number == 1 ? cachePort + offset : 0,
        isFounder && eventsPort != 0 ? eventsPort + offset : 0,
        hasRing() ? ring.clusterPort() + offset : 0,
        hasRing() ? ring.clusterPort() + offset + 1 : 0);
  }

  /**
   * One node's place. A port that it does not have is 0, and its address is empty.
   *
   * @param name n1, n2, ...
   * @param clientPort of the key-value store; an added node has only probes and metrics there
   */
  record Member(
      String name,
      String host,
      int clientPort,
      int peerPort,
      int cachePort,
      int eventsPort,
      int clusterPort,
      int busPort) {

    /** Whether it runs only the cache, and no Raft. */
    boolean isAdded() {
      return peerPort == 0;
    }

    String client() {
      return at(clientPort);
    }

    /** Where Redis clients connect to. */
    String cache() {
      return at(cachePort);
    }

    /** Where clients of Redis Cluster connect to. */
    String cluster() {
      return at(clusterPort);
    }

    /** Where the caches of other nodes connect to. */
    String bus() {
      return at(busPort);
    }

    /** Where clients of the event store connect to. */
    String events() {
      return at(eventsPort);
    }

    String peer() {
      return at(peerPort);
    }

    /** Its addresses by what programs call them. */
    Map<String, String> addresses() {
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

    private String at(int port) {
      return port == 0 ? "" : (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
  }
}
