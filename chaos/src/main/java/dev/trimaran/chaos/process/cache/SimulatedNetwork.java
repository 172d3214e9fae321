package dev.trimaran.chaos.process.cache;

import static java.net.InetAddress.getLoopbackAddress;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The simulated network between the cache nodes. Every connection passes through a {@link Relay} (a
 * TCP proxy). There is one relay for each combination of a connecting node and a destination port.
 *
 * <p>To partition a single node, the test must know which node each connection comes from. However,
 * a node advertises the same address to all of its peers. To solve this, the advertised address
 * uses the host name {@link #HOST}, and each node's JVM has its own hosts file that maps this name
 * to a different loopback address. Each node thus connects to its own set of relays. This works for
 * any protocol and does not require root privileges.
 */
final class SimulatedNetwork implements AutoCloseable {

  static final String HOST = "peers.localhost";

  private record Wire(int from, int to, Relay relay) {}

  private final List<Wire> wires = new ArrayList<>();

  private static String addressFor(int caller) {
    return "127.0.1." + caller;
  }

  /** Writes the hosts file of a node and returns the JVM flag that selects it. */
  static String hostsFlag(int node, Path file) throws IOException {
    Files.writeString(file, "127.0.0.1 localhost\n" + addressFor(node) + " " + HOST + "\n");
    return "\"-Djdk.net.hosts.file=" + file.toAbsolutePath() + "\"";
  }

  /**
   * Adds a relay from one node to a loopback port of another node. The relay refuses connections
   * until {@link #listen} is called.
   */
  void add(int from, int to, int port) {
    var address = new InetSocketAddress(addressFor(from), port);
    wires.add(
        new Wire(from, to, new Relay(address, new InetSocketAddress(getLoopbackAddress(), port))));
  }

  private Stream<Relay> to(int node) {
    return wires.stream().filter(wire -> wire.to() == node).map(Wire::relay);
  }

  void listen(int node) throws IOException {
    for (Relay relay : to(node).toList()) {
      relay.listen();
    }
  }

  void stopListening(int node) {
    to(node).forEach(Relay::stopListening);
  }

  /** Partitions a node from all other nodes, or heals that partition. */
  void setPartitioned(int node, boolean isPartitioned) {
    wires.stream()
        .filter(wire -> wire.from() == node || wire.to() == node)
        .forEach(wire -> wire.relay().setPartitioned(isPartitioned));
  }

  @Override
  public void close() {
    wires.forEach(wire -> wire.relay().close());
  }
}
