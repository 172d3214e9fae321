package dev.trimaran.chaos.process.cluster;

/**
 * The name and loopback ports of a server.
 *
 * @param name the node name, such as n1
 * @param eventPort the port of the event store, if the server runs one
 */
public record Member(String name, int clientPort, int peerPort, int eventPort) {

  /** Returns the {@code host:port} for clients. */
  public String endpoint() {
    return "127.0.0.1:" + clientPort;
  }

  /** Returns the {@code host:port} of the event store. */
  public String events() {
    return "127.0.0.1:" + eventPort;
  }
}
