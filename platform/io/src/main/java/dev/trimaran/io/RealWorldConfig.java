package dev.trimaran.io;

import dev.trimaran.base.NodeId;
import dev.trimaran.io.net.NetworkLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;

/**
 * The configuration of a {@link RealWorld}.
 *
 * @param self the ID of this node
 * @param clusterId the ID of the cluster; connections from nodes of other clusters are rejected
 * @param directory the data directory, which is created with mode 0700 if it does not exist
 * @param listen the address on which to accept peers; TCP port 0 selects a free port, which {@link
 *     RealWorld#address} reports
 * @param peers the addresses of the other nodes; more can be added later. An {@linkplain
 *     InetSocketAddress#createUnresolved unresolved} host name is looked up again for each
 *     connection, so the peer's IP address may change.
 * @param limits the size limits and timeouts of the network
 */
public record RealWorldConfig(
    NodeId self,
    long clusterId,
    Path directory,
    InetSocketAddress listen,
    Map<NodeId, InetSocketAddress> peers,
    NetworkLimits limits) {

  public RealWorldConfig {
    peers = Map.copyOf(peers);
  }

  /** Creates a configuration with the default network limits. */
  public RealWorldConfig(
      NodeId self,
      long clusterId,
      Path directory,
      InetSocketAddress listen,
      Map<NodeId, InetSocketAddress> peers) {
    this(self, clusterId, directory, listen, peers, NetworkLimits.DEFAULT);
  }
}
