package dev.trimaran.raft.node.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.example.Tickets.Ticket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes with mutual TLS, as docs/raft/library.md shows it. */
@Tag("slow")
class TlsExampleTest {

  private static final long CLUSTER = 7;
  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);

  static RealWorld openWithTls(RealWorldConfig where, Path directory) throws IOException {
    Tls tls =
        Tls.builder()
            .identity(directory.resolve("node.crt"), directory.resolve("node.key"))
            .trust(directory.resolve("nodes-ca.crt"))
            .autoReload()
            .load();
    return RealWorld.open(where, tls);
  }

  private static RealWorld open(NodeId id, Path directory) throws IOException {
    var any = new InetSocketAddress("127.0.0.1", 0);
    Path data = directory.resolve("data" + id);
    return openWithTls(new RealWorldConfig(id, CLUSTER, data, any, Map.of()), directory);
  }

  private static RaftNode start(RealWorld real, NodeId id) throws IOException {
    return RaftNode.start(
        real.world(), RaftNodeConfig.of(id, CLUSTER, Set.of(A, B)), new Tickets());
  }

  @Test
  void twoNodesCommitOverTls(@TempDir Path directory) throws IOException {
    var authority = CertificateAuthority.create("nodes");
    authority.writeCertificate(directory.resolve("nodes-ca.crt"));
    authority.issue(CertificateRequest.node("node", "127.0.0.1")).write(directory, "node");
    try (RealWorld a = open(A, directory);
        RealWorld b = open(B, directory)) {
      a.peer(B, b.address());
      b.peer(A, a.address());
      try (RaftNode first = start(a, A);
          RaftNode _ = start(b, B)) {
        while (first.readIndex().handle((result, failure) -> failure != null).join()) {
          assertThat(first.stopped()).isNotDone();
        }
        assertThat(((Ticket) first.propose(new byte[0]).join()).number()).isEqualTo(1);
      }
    }
  }
}
