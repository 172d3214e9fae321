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
 * The network between nodes: a {@link Relay} from each node to each port of the others.
 *
 * <p>A node tells all others the same address, yet a relay must know who calls. So that address has
 * the name {@link #HOST}, and each JVM has a hosts file of its own, in which the name stands for
 * another address of loopback. No relay needs to know a protocol, and nobody needs to be root.
 */
final class Wires implements AutoCloseable {

  static final String HOST = "peers.localhost";

  private record Wire(int from, int to, Relay relay) {}

  private final List<Wire> wires = new ArrayList<>();

  private static String addressFor(int caller) {
    return "127.0.1." + caller;
  }

  /** Writes the hosts file of a node, and returns the JVM's flag for it. */
  static String hostsFlag(int node, Path file) throws IOException {
    Files.writeString(file, "127.0.0.1 localhost\n" + addressFor(node) + " " + HOST + "\n");
    return "\"-Djdk.net.hosts.file=" + file.toAbsolutePath() + "\"";
  }

  /** Lays a wire to a port of loopback; it refuses connections until {@link #listen}. */
  void add(int from, int to, int port) {
    var at = new InetSocketAddress(addressFor(from), port);
    wires.add(new Wire(from, to, new Relay(at, new InetSocketAddress(getLoopbackAddress(), port))));
  }

  private Stream<Relay> to(int node) {
    return wires.stream().filter(wire -> wire.to() == node).map(Wire::relay);
  }

  void listen(int node) throws IOException {
    for (Relay relay : to(node).toList()) {
      relay.listen();
    }
  }

  void refuse(int node) {
    to(node).forEach(Relay::refuse);
  }

  /** Cuts a node off from all others, or ends that. */
  void cut(int node, boolean is) {
    wires.stream()
        .filter(wire -> wire.from() == node || wire.to() == node)
        .forEach(wire -> wire.relay().cut(is));
  }

  @Override
  public void close() {
    wires.forEach(wire -> wire.relay().close());
  }
}
