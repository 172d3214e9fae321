package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.cluster.NodeSettings;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The settings that make a cache a member of a cluster.
 *
 * @param clusterListen the address for Redis Cluster clients; its port must not be 0
 * @param busListen the address that other nodes connect to
 * @param secret the secret that all nodes share; it may be empty only on a loopback address
 * @param group the Raft group that stores the ownership table, or null if the node is not a voter
 * @param faults the injected network faults, which identify other nodes by their bus addresses
 */
public record ClusterSetup(
    NodeSettings node,
    InetSocketAddress clusterListen,
    InetSocketAddress busListen,
    String secret,
    @Nullable TableGroup group,
    LinkFaults faults) {

  public ClusterSetup {
    Checks.argument(
        node.facts().voter() == (group != null),
        "a table group is required for voters, and only for voters");
    Checks.argument(
        !secret.isEmpty() || busListen.getAddress().isLoopbackAddress(),
        "a cluster secret is required when the cache accepts nodes from other machines");
  }

  @Override
  public String toString() {
    return node.toString();
  }
}
