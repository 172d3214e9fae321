package dev.trimaran.testcluster.engine;

import static java.util.stream.Collectors.joining;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.raft.kv.cluster.Identities;
import dev.trimaran.server.config.ConfigException;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.testcluster.model.Service;
import dev.trimaran.testcluster.spi.ClusterPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The ports and the configuration of one system's servers. */
final class Layout {

  /** The ports of one server. Clients use those of its relays, which the server advertises. */
  enum Port {
    RELAY,
    CLIENT,
    PEER,
    CLUSTER_RELAY,
    CLUSTER,
    BUS,
    /** Lies between the relay and the server in the Sentinel mode. */
    REPLICATION
  }

  /** Shorter than a server's defaults, so that a test waits less for elections. */
  private static final Map<String, String> TIMING =
      Map.of("heartbeat-interval-ms", "50", "election-timeout-ms", "500");

  private static final String TOKEN = "test";
  private static final int MAX_COPIES = 3;

  final Service service;
  final boolean hasSentinel;
  private final int nodes;
  private final Map<String, String> userFlags = new LinkedHashMap<>();
  private final List<Integer> ports;

  /** The nodes by the names that senders use for them: their name, or their bus address. */
  private final Map<String, Integer> peers = new HashMap<>();

  Layout(Service service, int nodes, List<String> flags, boolean hasSentinel) throws IOException {
    this.hasSentinel = hasSentinel && service == Service.CACHE;
    this.service = service;
    this.nodes = nodes;
    this.ports = FreePorts.pick(nodes * Port.values().length);
    for (String flag : flags) {
      int separator = flag.indexOf('=');
      userFlags.put(flag.substring("--".length(), separator), flag.substring(separator + 1));
    }
    for (int node = 0; node < nodes; node++) {
      peers.put(ClusterPlan.name(node), node);
      peers.put(address(node, Port.BUS), node);
    }
  }

  int port(int node, Port port) {
    return ports.get(node * Port.values().length + port.ordinal());
  }

  private String address(int node, Port port) {
    return "127.0.0.1:" + port(node, port);
  }

  /** Returns the index of the node with a name or bus address, or -1. */
  int nodeOf(String peer) {
    return peers.getOrDefault(peer, -1);
  }

  /** Replaces the Raft IDs of this system's servers in a log line with their names. */
  String nameNodes(String line) {
    String named = line;
    for (int node = 0; node < nodes; node++) {
      String id =
          Identities.member(List.of("http://" + address(node, Port.PEER)), TOKEN).toString();
      named = named.replace(id, ClusterPlan.name(node) + "/" + role());
    }
    return named;
  }

  private String role() {
    return switch (service) {
      case KEY_VALUE_STORE -> "kv";
      case EVENT_STORE -> "events";
      case CACHE -> "cache";
    };
  }

  boolean isCacheCluster() {
    return service == Service.CACHE
        && !hasSentinel
        && (nodes > 1 || userFlags.containsKey("cache-shards"));
  }

  boolean isSharded() {
    return !userFlags.getOrDefault("cache-shards", "1").equals("1");
  }

  ServerConfig config(int node, Path directory) {
    Map<String, String> flags = new HashMap<>(defaults());
    flags.putAll(userFlags);
    fixedFlags(node, directory)
        .forEach((name, value) -> {
          if (flags.put(name, value) != null) {
            throw new IllegalArgumentException(
                "the test cluster sets --" + name + "; remove that flag");
          }
        });
    for (String name : userFlags.keySet()) {
      if (name.matches(".*(tls|password|listen|authentication).*")) {
        throw new IllegalArgumentException(
            "a test cluster has no TLS, passwords or further ports; remove --" + name);
      }
    }
    List<String> words =
        flags.entrySet().stream()
            .map(flag -> "--" + flag.getKey() + "=" + flag.getValue())
            .toList();
    try {
      return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, words, Map.of()));
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private Map<String, String> defaults() {
    Map<String, String> flags = new HashMap<>(TIMING);
    if (isCacheCluster()) {
      flags.put("cache-shards", "1");
      flags.put("cache-copies", Integer.toString(Math.min(nodes, MAX_COPIES)));
      flags.put("cache-failure-timeout", "500ms");
    }
    return flags;
  }

  private Map<String, String> fixedFlags(int node, Path directory) {
    Map<String, String> flags = new HashMap<>();
    flags.put("roles", role());
    flags.put("name", ClusterPlan.name(node));
    flags.put("data-dir", directory.toString());
    if (service != Service.CACHE || isCacheCluster()) {
      flags.put("initial-cluster-token", TOKEN);
      flags.put("listen-peer", address(node, Port.PEER));
      flags.put(
          "initial-cluster",
          IntStream.range(0, nodes)
              .mapToObj(each -> ClusterPlan.name(each) + "=" + address(each, Port.PEER))
              .collect(joining(",")));
    }
    String client = address(node, Port.CLIENT);
    String relay = address(node, Port.RELAY);
    flags.putAll(
        switch (service) {
          case KEY_VALUE_STORE -> Map.of("listen-client", client, "advertise-client", relay);
          case EVENT_STORE -> Map.of("events-listen", client, "events-advertise", relay);
          case CACHE -> Map.of("cache-listen", client, "cache-debug-command", "local");
        });
    if (isCacheCluster()) {
      flags.put("cache-advertise", relay);
      flags.put("cache-cluster-listen", address(node, Port.CLUSTER));
      flags.put("cache-cluster-advertise", address(node, Port.CLUSTER_RELAY));
      flags.put("cache-bus-listen", address(node, Port.BUS));
    }
    return flags;
  }
}
