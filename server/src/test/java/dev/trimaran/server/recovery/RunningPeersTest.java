package dev.trimaran.server.recovery;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.net.NetworkLimits;
import dev.trimaran.io.net.TcpNetwork;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RunningPeersTest implements Network.Receiver {

  @Override
  public void received(NodeId from, ByteBuffer frame) {}

  @Override
  public void unreachable(NodeId peer) {}

  @Test
  void aMemberThatRequiresTlsIsNotAssumedToBeDown(@TempDir Path directory) throws IOException {
    var authority = CertificateAuthority.create("nodes");
    Tls tls =
        authority
            .issue(CertificateRequest.node("n2", "127.0.0.1"))
            .write(directory, "n2")
            .tls()
            .trust(authority.writeCertificate(directory.resolve("ca.crt")))
            .load();
    var endpoint = new TcpNetwork.Endpoint(new NodeId(2), 7, new InetSocketAddress("127.0.0.1", 0));
    try (var member =
        TcpNetwork.bind(endpoint, NetworkLimits.DEFAULT, new SeededRandomness(1), tls)) {
      member.open(this);
      List<String> flags =
          List.of(
              "--name=n1",
              "--initial-cluster=n1=127.0.0.1:1,n2=127.0.0.1:" + member.address().getPort());
      ServerConfig config =
          ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
      assertThatThrownBy(() ->
              RunningPeers.ask(NodeIdentity.fromFlags(config), config, ServerTls.load(config)))
          .hasMessageContainingAll("whether the other members are running", "requires TLS");
    }
  }
}
