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

  /** Since 0.3.0, scripts and function libraries may say {@code server} for {@code redis}. */
  public static final int RELEASE_WITH_SERVER_NAME = 2;

  /** Since 0.3.0, nodes understand reports of waiting failovers. */
  public static final int RELEASE_WITH_FAILOVER_WAITS = 2;

  /** Since 0.5.0, a {@code SCAN} cursor shows from which hash seed it stems. */
  public static final int RELEASE_WITH_MARKED_CURSORS = 3;

  /**
   * The node derives its hash seed from the cluster's ID. It announces this version only if the
   * cluster secret is public, and all other nodes understand its cursors.
   */
  public static final int RELEASE_WITH_PRIVATE_SEED = 4;

  /** The version of the protocol between nodes that this release speaks. */
  public static final int RELEASE = RELEASE_WITH_MARKED_CURSORS;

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
