package dev.trimaran.cache.cluster.table;

import dev.trimaran.base.Checks;

/**
 * The properties that a node advertises when it joins. Addresses have the form {@code host:port}.
 *
 * @param name identifies the node across restarts
 * @param plain the address for clients in single-server mode
 * @param cluster the address for Redis Cluster clients
 * @param bus the address for other nodes
 * @param zone the failure domain, or empty for none; replicas are placed in different zones
 * @param weight the node's relative share of the data
 * @param voter whether the node is a member of the table's Raft group
 * @param release the version of the protocol between nodes that the node speaks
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

  /** The version of the protocol between nodes that this release speaks. */
  public static final int RELEASE = 3;

  /**
   * The same protocol, on a node that derives its hash seed from the cluster's ID. Release 0.8.0
   * recognizes such a node by exactly this number, so no node may advertise a higher one.
   */
  private static final int RELEASE_WITH_PRIVATE_SEED = 4;

  public static final int MAX_WEIGHT = 100;

  public NodeFacts {
    Checks.argument(!name.isEmpty(), "the node name must not be empty");
    Checks.argument(
        weight >= 1 && weight <= MAX_WEIGHT,
        "the weight must be between 1 and 100, but is " + weight);
  }

  public boolean hasPrivateSeed() {
    return release == RELEASE_WITH_PRIVATE_SEED;
  }

  public NodeFacts withPrivateSeed() {
    return new NodeFacts(name, plain, cluster, bus, zone, weight, voter, RELEASE_WITH_PRIVATE_SEED);
  }
}
