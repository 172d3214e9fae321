package dev.trimaran.cache.node.cluster;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.LinkFaults;
import dev.trimaran.cache.cluster.NodeSettings;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Makes a cache a node of a cluster.
 *
 * @param clusterListen where clients of Redis Cluster connect; its port is not 0
 * @param busListen where other nodes connect
 * @param secret that all nodes share; may be empty on loopback
 * @param group null for a node that is no voter
 * @param faults knows other nodes by the addresses of their buses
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
