package dev.trimaran.benchmarks.kv;

import java.util.List;

/**
 * The settings of the key-value benchmark.
 *
 * @param rounds the number of rounds, each of which runs every system once
 * @param seconds the duration of each measurement
 * @param warmUpSeconds the duration of the warm-up that precedes the reads, and of the warm-up that
 *     precedes the puts
 * @param clients the client counts to measure; each client has one request in flight at a time
 * @param nodes the number of nodes in each cluster
 * @param keys the number of distinct keys
 * @param valueBytes the size of each value
 * @param target the nodes that receive the requests
 * @param tls whether clients and peers use mutual TLS
 */
public record KvPlan(
    int rounds,
    int seconds,
    int warmUpSeconds,
    List<Integer> clients,
    int nodes,
    long keys,
    int valueBytes,
    Target target,
    boolean tls) {

  /** The nodes that receive the requests. */
  public enum Target {
    /** Only the leader, as in etcd's own benchmark with --target-leader. */
    LEADER,
    /** All nodes, with the connections assigned round-robin. */
    ALL
  }

  public KvPlan {
    clients = List.copyOf(clients);
    if (rounds < 1 || seconds < 1 || nodes < 1 || clients.isEmpty()) {
      throw new IllegalArgumentException(
          "--rounds, --seconds, --nodes and --clients must be at least 1");
    }
    for (int count : clients) {
      if (count < 1 || count > 10_000) {
        throw new IllegalArgumentException("--clients must be from 1 to 10000, not " + count);
      }
    }
  }

  /**
   * Returns the number of TCP connections to use for a number of concurrent requests. This is one
   * connection per ten requests, with a minimum of 1 and a maximum of 100.
   */
  static int connections(int clients) {
    return Math.max(1, Math.min(100, clients / 10));
  }
}
