package dev.trimaran.io.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections between nodes whose member lists differ. */
class ChangingPeersTest {

  private static final long CLUSTER = 7;
  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final NodeId C = new NodeId(3);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration TIMEOUT = Await.TIMEOUT;

  private record Node(TcpNetwork network, Set<NodeId> senders, Set<NodeId> removedBy)
      implements Network.Receiver {

    @Override
    public void received(NodeId from, ByteBuffer frame) {
      senders.add(from);
    }

    @Override
    public void unreachable(NodeId peer) {}

    @Override
    public void removed(NodeId reporter) {
      removedBy.add(reporter);
    }

    String address() {
      return "127.0.0.1:" + network.address().getPort();
    }

    void knows(NodeId peer, String... addresses) {
      network.updatePeers(Map.of(peer, List.of(addresses)), Set.of());
    }

    void reaches(Node other) {
      Await.until(
          "a frame arrives",
          () ->
              network.send(other.network.self(), ByteBuffer.allocate(1))
                  && other.senders.contains(network.self()));
    }
  }

  private final List<Closeable> resources = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Closeable resource : resources) {
      resource.close();
    }
  }

  private Node start(NodeId id) throws IOException {
    var any = new InetSocketAddress(LOOPBACK, 0);
    var network = TcpNetwork.bind(id, CLUSTER, any, NetworkLimits.DEFAULT, new SeededRandomness(1));
    resources.add(network);
    var node = new Node(network, ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
    network.open(node);
    return node;
  }

  private Socket connect(Node node, Hello hello) throws IOException {
    Socket socket = new Socket(LOOPBACK, node.network.address().getPort());
    resources.add(socket);
    write(socket, hello);
    return socket;
  }

  private ServerSocket listen() throws IOException {
    ServerSocket server = new ServerSocket(FreePorts.pick(), 10, LOOPBACK);
    resources.add(server);
    server.setSoTimeout((int) TIMEOUT.toMillis());
    return server;
  }

  private static Hello hello(NodeId from, NodeId to) {
    return new Hello(Hello.VERSION, CLUSTER, from, to, "");
  }

  private static void write(Socket socket, Hello hello) throws IOException {
    ByteBuffer payload = hello.encode();
    ByteBuf bytes = Unpooled.buffer();
    new FrameWriter().write(bytes, payload.remaining(), payload);
    bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
  }

  private static Hello read(Socket socket) throws IOException {
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    var in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    in.readInt();
    return Hello.decode(ByteBuffer.wrap(in.readNBytes(length)));
  }

  @Test
  @Tag("slow")
  void theLargerIdDialsANodeThatDoesNotKnowIt() throws IOException {
    Node a = start(A);
    Node b = start(B);
    b.knows(A, a.address());
    b.reaches(a);
    a.reaches(b);
  }

  @Test
  void theConnectionOfTheSmallerIdWins() throws IOException {
    Node a = start(A);
    Socket dialedByB = connect(a, hello(B, A));
    assertThat(read(dialedByB).refusal()).isEmpty();
    dialedByB.close();
    Await.until("the connection is closed", () -> !a.network.send(B, ByteBuffer.allocate(1)));

    ServerSocket b = listen();
    a.knows(B, "127.0.0.1:" + b.getLocalPort());
    try (Socket dialedByA = b.accept()) {
      read(dialedByA);
      Socket simultaneous = connect(a, hello(B, A));
      assertThat(read(simultaneous).refusal()).isEmpty();
      write(dialedByA, hello(B, A));
      assertThat(simultaneous.getInputStream().read()).as("replaced").isEqualTo(-1);
      assertThat(read(connect(a, hello(B, A))).refusal()).isEqualTo(Hello.ALREADY_CONNECTED);
      assertThat(a.network.send(B, hello(A, B).encode())).isTrue();
      assertThat(read(dialedByA).from()).isEqualTo(A);
    }
  }

  @Test
  void triesTheNextCandidateIfAnotherNodeAnswers() throws IOException {
    Node a = start(A);
    Node b = start(B);
    Node c = start(C);
    a.knows(B, c.address(), "http://" + b.address());
    a.reaches(b);
    assertThat(c.senders).isEmpty();
  }

  @Test
  void aRemovedNodeIsNotifiedByTheNewOwnerOfAnAddress() throws IOException {
    Node a = start(A);
    Node c = start(C);
    c.network.updatePeers(Map.of(), Set.of(A));
    a.knows(B, c.address());
    Await.until("the removal is reported", () -> a.removedBy.contains(C));
  }

  @Test
  void theSameIdInAnotherClusterIsNotReportedAsRemoved() throws IOException {
    Node b = start(B);
    b.network.updatePeers(Map.of(), Set.of(A));
    assertThat(read(connect(b, new Hello(Hello.VERSION, 8, A, B, ""))).refusal())
        .contains("belongs to cluster 8");
  }

  @Test
  void limitsUnknownNodesButStillAcceptsMembers() throws IOException {
    Node b = start(B);
    List<Socket> unknown = new ArrayList<>();
    for (int i = 0; i < TcpNetwork.MAX_UNKNOWN_PEERS; i++) {
      unknown.add(connect(b, hello(new NodeId(100 + i), B)));
      assertThat(read(unknown.getLast()).refusal()).isEmpty();
    }
    assertThat(read(connect(b, hello(C, B))).refusal()).contains("too many unknown nodes");

    Node a = start(A);
    b.knows(A, a.address());
    a.knows(B, b.address());
    a.reaches(b);

    unknown.getFirst().close();
    Await.until(
        "the unknown node is disconnected",
        () -> !b.network.send(new NodeId(100), ByteBuffer.allocate(1)));
    assertThat(read(connect(b, hello(C, B))).refusal()).isEmpty();
  }

  @Test
  void aMalformedAddressChangesNothing() throws IOException {
    Node a = start(A);
    for (String address : List.of("host", "host:", ":1", "host:65536", "::1:2380", "a b:1")) {
      assertThatThrownBy(() -> a.network.updatePeers(Map.of(B, List.of(address)), Set.of(C)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("'" + address + "' is not a peer address");
    }
    assertThat(a.network.isRemoved(C)).isFalse();
  }

  @Test
  void answersAnInquiry() throws IOException {
    TcpNetwork a = start(A).network;
    assertThatThrownBy(() -> Inquiry.ask(a.address(), "who?", TIMEOUT))
        .hasMessage(Hello.NO_INQUIRIES);
    a.answerInquiries(question -> UTF_8.encode(question.repeat(10_000)));
    assertThat(Inquiry.ask(a.address(), "who?", TIMEOUT))
        .contains(UTF_8.encode("who?".repeat(10_000)));
    a.answerInquiries(_ -> ByteBuffer.allocate(Inquiry.MAX_ANSWER_BYTES + 1));
    assertThatThrownBy(() -> Inquiry.ask(a.address(), "", TIMEOUT))
        .hasMessageContaining("too large");
  }
}
