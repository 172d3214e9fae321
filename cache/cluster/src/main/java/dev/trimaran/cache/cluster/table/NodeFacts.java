package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;

/**
 * What a node says of itself when it joins. Addresses are {@code host:port}, as others reach it.
 *
 * @param name stays the same when the node starts again
 * @param plain of the port for all clients
 * @param cluster of the port for clients of Redis Cluster
 * @param bus of the port for other nodes
 * @param zone copies of a virtual node lie in different ones; empty for none
 * @param weight scales its share of the ring
 * @param voter whether it is a member of the table's Raft group
 * @param release the version of the protocol between nodes that it speaks
 */
public record NodeFacts(
    String name,
    String plain,
    String cluster,
    String bus,
    String zone,
    int weight,
    boolean voter,
    int release) {

  /** Since 0.3.0, scripts and function libraries may say {@code server} for {@code redis}. */
  public static final int RELEASE_WITH_SERVER_NAME = 2;

  /** Since 0.3.0, nodes understand reports of waiting failovers. */
  public static final int RELEASE_WITH_FAILOVER_WAITS = 2;

  /** The version of the protocol between nodes that this release speaks. */
  public static final int RELEASE = RELEASE_WITH_SERVER_NAME;

  public static final int MOST_WEIGHT = 100;

  public NodeFacts {
    Checks.argument(!name.isEmpty(), "the node name must not be empty");
    Checks.argument(
        weight >= 1 && weight <= MOST_WEIGHT,
        "the weight must be between 1 and 100, but is " + weight);
  }
}
