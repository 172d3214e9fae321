package dev.trimaran.server.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.net.NetworkLimits;
import dev.trimaran.io.net.TcpNetwork;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new node asks a member that requires TLS for its identity. */
@Tag("slow")
class JoinOverTlsTest implements Network.Receiver {

  @Override
  public void received(NodeId from, ByteBuffer frame) {}

  @Override
  public void unreachable(NodeId peer) {}

  @Test
  void aNodeJoinsWithACertificateAndOtherwiseLearnsTheCause(@TempDir Path directory)
      throws IOException {
    var authority = CertificateAuthority.create("nodes");
    Path trusted = authority.writeCertificate(directory.resolve("ca.crt"));
    Credential.Paths files =
        authority.issue(CertificateRequest.node("node", "127.0.0.1", "d")).write(directory, "node");
    Tls tls = files.tls().trust(trusted).load();
    NodeIdentity cluster = Flags.grown("n4", ClusterMember.State.VOTER, false);
    var endpoint =
        new TcpNetwork.Endpoint(
            cluster.self(), cluster.clusterId(), new InetSocketAddress("127.0.0.1", 0));
    try (var member =
        TcpNetwork.bind(endpoint, NetworkLimits.DEFAULT, new SeededRandomness(1), tls)) {
      member.answerInquiries(_ -> ClusterFile.encode(cluster));
      member.open(this);
      List<String> flags =
          new ArrayList<>(
              List.of(
                  "--name=n4",
                  "--data-dir=" + directory.resolve("data"),
                  "--advertise-peer=d:1",
                  "--join=127.0.0.1:" + member.address().getPort()));
      assertThat(decide(flags))
          .isInstanceOfSatisfying(
              JoinRules.Wait.class,
              wait -> assertThat(wait.reason()).contains("requires TLS", "peer TLS settings"));

      flags.add("--peer-tls-cert=" + files.certificate());
      flags.add("--peer-tls-key=" + files.key());
      flags.add("--peer-tls-ca=" + trusted);
      assertThat(decide(flags))
          .isInstanceOfSatisfying(
              JoinRules.Run.class,
              run -> assertThat(run.identity().self()).isEqualTo(Flags.LATER_ID));
    }
  }

  private static JoinRules.Decision decide(List<String> flags) throws IOException {
    ServerConfig config = Flags.config(flags.toArray(String[]::new));
    return new JoinRules(config)
        .decide(
            PeerAnswers.ask(
                config.otherPeers(), config.selfSpec().peers().getFirst(), ServerTls.load(config)));
  }
}
