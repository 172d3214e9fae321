package dev.trimaran.benchmarks.load;

import dev.trimaran.base.tls.Tls;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The distribution of clients over connections and endpoints.
 *
 * @param endpoints the server addresses, as {@code 127.0.0.1:port}. Connections are assigned to
 *     them round-robin
 * @param connections the number of TCP connections
 * @param clients the number of calls in flight. They are divided evenly among the connections, and
 *     each connection needs at least one
 * @param tls the TLS configuration of the connections, or null for clear text
 */
public record LoadShape(List<String> endpoints, int connections, int clients, @Nullable Tls tls) {

  public LoadShape {
    endpoints = List.copyOf(endpoints);
    if (endpoints.isEmpty() || connections < 1 || clients < connections) {
      throw new IllegalArgumentException(
          "a load needs an endpoint and at least one client for each connection, but got "
              + clients
              + " clients for "
              + connections
              + " connections");
    }
  }

  /** Creates a shape with clear-text connections. */
  public LoadShape(List<String> endpoints, int connections, int clients) {
    this(endpoints, connections, clients, null);
  }

  /** Returns the number of calls in flight on the given connection. */
  int inFlight(int connection) {
    return clients / connections + (connection < clients % connections ? 1 : 0);
  }
}
