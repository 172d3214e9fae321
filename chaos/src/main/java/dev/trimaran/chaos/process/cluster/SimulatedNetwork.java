package dev.trimaran.chaos.process.cluster;

import static java.net.InetAddress.getLoopbackAddress;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The simulated network between the nodes. Every connection passes through a {@link Relay} (a TCP
 * proxy). There is one relay for each combination of a connecting node and a destination port.
 *
 * <p>To partition a single node, the test must know which node each connection comes from. However,
 * a node advertises the same address to all of its peers. To solve this, the advertised address
 * uses the host name {@link #HOST}, and each node's JVM has its own hosts file that maps this name
 * to a different loopback address. Each node thus connects to its own set of relays. This works for
 * any protocol and does not require root privileges.
 */
final class SimulatedNetwork implements AutoCloseable {

  static final String HOST = "peers.localhost";

  private static final int NODES_PER_SUBNET = 250;

  private record Link(int from, int to, Relay relay) {}

  private final Map<Integer, List<Integer>> portsByNode = new LinkedHashMap<>();
  private final List<Link> links = new ArrayList<>();
  private final Set<Integer> listening = new HashSet<>();
  private final Set<Integer> partitioned = new HashSet<>();

  private static String addressFor(int caller) {
    return "127.0." + (1 + caller / NODES_PER_SUBNET) + "." + (1 + caller % NODES_PER_SUBNET);
  }

  /** Writes the hosts file of a node and returns the JVM flag that selects it. */
  static String hostsFlag(int node, Path file) throws IOException {
    Files.writeString(file, "127.0.0.1 localhost\n" + addressFor(node) + " " + HOST + "\n");
    return "\"-Djdk.net.hosts.file=" + file.toAbsolutePath() + "\"";
  }

  /**
   * Connects a node with all other nodes. Connections to the node are refused until {@link #listen}
   * is called.
   */
  synchronized void add(int node, List<Integer> ports) throws IOException {
    for (int other : portsByNode.keySet()) {
      link(other, node, ports);
    }
    portsByNode.put(node, ports);
    for (var other : portsByNode.entrySet()) {
      link(node, other.getKey(), other.getValue());
    }
  }

  private void link(int from, int to, List<Integer> ports) throws IOException {
    for (int port : ports) {
      var relay =
          new Relay(
              new InetSocketAddress(addressFor(from), port),
              new InetSocketAddress(getLoopbackAddress(), port));
      links.add(new Link(from, to, relay));
      relay.setPartitioned(isPartitioned(from, to));
      if (listening.contains(to)) {
        relay.listen();
      }
    }
  }

  /** Closes all relays to and from a node. */
  synchronized void remove(int node) {
    portsByNode.remove(node);
    List<Link> gone = links.stream().filter(at -> at.from() == node || at.to() == node).toList();
    gone.forEach(link -> link.relay().close());
    links.removeAll(gone);
  }

  synchronized void listen(int node) throws IOException {
    if (listening.add(node)) {
      for (Relay relay : relaysTo(node)) {
        relay.listen();
      }
    }
  }

  synchronized void stopListening(int node) {
    listening.remove(node);
    relaysTo(node).forEach(Relay::stopListening);
  }

  private List<Relay> relaysTo(int node) {
    return links.stream().filter(link -> link.to() == node).map(Link::relay).toList();
  }

  /** Partitions a node from all other nodes, or heals that partition. */
  synchronized void setPartitioned(int node, boolean isPartitioned) {
    if (isPartitioned) {
      partitioned.add(node);
    } else {
      partitioned.remove(node);
    }
    links.forEach(link -> link.relay().setPartitioned(isPartitioned(link.from(), link.to())));
  }

  private boolean isPartitioned(int from, int to) {
    return partitioned.contains(from) || partitioned.contains(to);
  }

  @Override
  public synchronized void close() {
    links.forEach(link -> link.relay().close());
  }
}
