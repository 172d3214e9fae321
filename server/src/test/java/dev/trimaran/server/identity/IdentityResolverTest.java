package dev.trimaran.server.identity;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.io.net.NetworkLimits;
import dev.trimaran.io.net.TcpNetwork;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityResolverTest implements Network.Receiver {

  @Override
  public void received(NodeId from, ByteBuffer frame) {}

  @Override
  public void unreachable(NodeId peer) {}

  @Test
  void aRejoinDoesNotKeepAnIdentityThatOutdatedFlagsProduced(@TempDir Path directory)
      throws IOException {
    NodeIdentity cluster = Flags.grown("n4", ClusterMember.State.VOTER, true);
    var any = new InetSocketAddress("127.0.0.1", 0);
    try (var member =
        TcpNetwork.bind(
            cluster.self(),
            cluster.clusterId(),
            any,
            NetworkLimits.DEFAULT,
            new SeededRandomness(1))) {
      member.answerInquiries(_ -> ClusterFile.encode(cluster));
      member.open(this);
      ServerConfig config =
          Flags.config(
              "--name=n4",
              "--data-dir=" + directory,
              "--initial-cluster=n4=d:1,n1=127.0.0.1:" + member.address().getPort(),
              "--initial-cluster-state=rejoin");
      new ClusterFile(directory).write(NodeIdentity.fromFlags(config));
      assertThatThrownBy(() -> IdentityResolver.resolve(config, ServerTls.load(config), _ -> {}))
          .hasMessageContainingAll("never took part", "in cluster " + cluster.cluster());
    }
  }
}
