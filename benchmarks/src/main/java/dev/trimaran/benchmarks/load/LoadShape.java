package dev.trimaran.benchmarks.load;

import java.util.List;

/**
 * The distribution of clients over connections and endpoints.
 *
 * @param endpoints the server addresses, as {@code 127.0.0.1:port}. Connections are assigned to
 *     them round-robin
 * @param connections the number of TCP connections
 * @param clients the number of calls in flight. They are divided evenly among the connections, and
 *     each connection needs at least one
 */
public record LoadShape(List<String> endpoints, int connections, int clients) {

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

  /** Returns the number of calls in flight on the given connection. */
  int inFlight(int connection) {
    return clients / connections + (connection < clients % connections ? 1 : 0);
  }
}
