package dev.trimaran.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.io.RealWorld;
import dev.trimaran.io.RealWorldConfig;
import dev.trimaran.raft.node.Membership;
import dev.trimaran.raft.node.MembershipConfig;
import dev.trimaran.raft.node.RaftGroups;
import dev.trimaran.raft.node.RaftNodeConfig;
import dev.trimaran.raft.node.membership.rules.NodeReport;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import dev.trimaran.server.identity.Profile;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts n2 beside an n1 that answers as an earlier release does. */
@Tag("slow")
class OlderMemberTest {

  private static final String ERROR = "runs a release before 0.8.0";

  @TempDir Path root;

  @Test
  void refusesToStartBesideAMemberWithoutAClockReportButNotBesideTheLastRelease()
      throws IOException {
    try (var cluster = new InProcessCluster(root, 2, "--roles=kv")) {
      ServerConfig config = cluster.config(1);
      NodeIdentity n1 = NodeIdentity.fromFlags(config);
      var ports =
          new RealWorldConfig(
              n1.self(),
              n1.clusterId(),
              root.resolve("n1"),
              config.member().peerListen().resolve(),
              Map.of());
      try (RealWorld world = RealWorld.open(ports);
          RaftGroups groups = RaftGroups.open(world.world())) {
        world.answerInquiries(_ -> new Profile(0, Map.of(), Set.of()).encode(n1));
        var raft = RaftNodeConfig.of(n1.self(), n1.clusterId(), n1.list().voters());
        Membership.start(groups, MembershipConfig.of(raft, n1.list()).withName("n1"));

        answerProbes(groups, Map.of());
        assertThatThrownBy(() -> cluster.start(2))
            .hasMessageContainingAll("n1 " + ERROR, "Stop all members");

        answerProbes(groups, Map.of("trimaran.clock", "1"));
        assertThat(cluster.start(2).anyStopped()).isNotDone();
      }
    }
  }

  private static void answerProbes(RaftGroups groups, Map<String, String> attributes) {
    byte[] report = new NodeReport(Map.of(), "", false, attributes).encode();
    requireNonNull(groups.node(MemberList.GROUP))
        .onAsk((_, _) -> CompletableFuture.completedFuture(report));
  }

  @Test
  void refusesToStartBesideAMemberThatRejectsTheVersionOfInquiries() throws IOException {
    try (var cluster = new InProcessCluster(root, 2, "--roles=kv")) {
      cluster.startAll().close();
      try (var n1 =
          new ServerSocket(cluster.port(1, Port.PEER), 50, InetAddress.getLoopbackAddress())) {
        Thread.startVirtualThread(() -> rejectHandshakes(n1));
        assertThatThrownBy(() -> cluster.start(2))
            .hasMessageContaining(cluster.address(1, Port.PEER) + " " + ERROR);
      }
    }
  }

  /** Sends the handshake with which releases 0.1.0 and 0.2.0 reject an inquiry. */
  private static void rejectHandshakes(ServerSocket port) {
    byte[] reason = "protocol version 32769 is not spoken here, 1 is".getBytes(UTF_8);
    ByteBuffer hello = ByteBuffer.allocate(30 + reason.length).put("TRMN".getBytes(UTF_8));
    hello.putShort((short) 1).putLong(7).putLong(1).putLong(-1).put(reason);
    var crc = new CRC32C();
    crc.update(hello.array());
    while (!port.isClosed()) {
      try (Socket socket = port.accept()) {
        var in = new DataInputStream(socket.getInputStream());
        in.skipNBytes(in.readInt() + 4L);
        var out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(hello.capacity());
        out.writeInt((int) crc.getValue());
        out.write(hello.array());
      } catch (IOException _) {
        // The node has closed its connection, or the test has closed the port.
      }
    }
  }
}
