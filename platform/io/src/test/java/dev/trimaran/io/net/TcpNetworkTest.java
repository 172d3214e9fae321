package dev.trimaran.io.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TcpNetworkTest {

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final InetSocketAddress ANY =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private static class Counter implements Network.Receiver {
    final AtomicInteger frames = new AtomicInteger();
    final AtomicInteger hints = new AtomicInteger();

    @Override
    public void received(NodeId from, ByteBuffer frame) {
      frames.incrementAndGet();
    }

    @Override
    public void unreachable(NodeId peer) {
      hints.incrementAndGet();
    }
  }

  private final List<TcpNetwork> networks = new ArrayList<>();
  private final Counter a = new Counter();
  private final Counter b = new Counter();

  @AfterEach
  void close() {
    networks.forEach(TcpNetwork::close);
  }

  private TcpNetwork bind(NodeId id, long cluster, InetSocketAddress at, NetworkLimits limits)
      throws IOException {
    TcpNetwork network = TcpNetwork.bind(id, cluster, at, limits, new SeededRandomness(1));
    networks.add(network);
    return network;
  }

  private TcpNetwork bind(NodeId id, long cluster) throws IOException {
    return bind(id, cluster, freeAddress(), NetworkLimits.DEFAULT);
  }

  private static InetSocketAddress freeAddress() {
    return new InetSocketAddress(ANY.getAddress(), FreePorts.pick());
  }

  private static void sendOne(TcpNetwork from, NodeId to) {
    Await.until("a frame is accepted", () -> from.send(to, ByteBuffer.allocate(10)));
  }

  @Test
  void rejectsAPeerFromAnotherCluster() throws IOException {
    TcpNetwork one = bind(A, 7);
    TcpNetwork other = bind(B, 8);
    one.peer(B, other.address());
    other.open(b);
    one.open(a);
    Await.until("the peer is reported as unreachable", () -> a.hints.get() >= 3);
    assertThat(one.send(B, ByteBuffer.allocate(1))).isFalse();
    assertThat(other.send(A, ByteBuffer.allocate(1))).isFalse();
    assertThat(b.frames).hasValue(0);
  }

  @Test
  void reconnectsToARestartedPeer() throws IOException {
    TcpNetwork one = bind(A, 7);
    TcpNetwork two = bind(B, 7);
    InetSocketAddress address = two.address();
    one.peer(B, address);
    one.open(a);
    two.open(new Counter());
    sendOne(one, B);
    two.close();
    Await.until("the peer is reported as unreachable", () -> a.hints.get() >= 2);
    TcpNetwork again = bind(B, 7, address, NetworkLimits.DEFAULT);
    again.open(b);
    sendOne(one, B);
    sendOne(again, A);
    Await.until("both frames arrive", () -> b.frames.get() == 1 && a.frames.get() == 1);
  }

  private TcpNetwork bind(PeerNames.Lookup lookup) throws IOException {
    TcpNetwork network = bind(A, 7);
    network.names(new PeerNames(lookup));
    return network;
  }

  @Test
  void resolvesTheHostNameForEachConnection() throws IOException {
    Queue<String> lookups = new ConcurrentLinkedQueue<>();
    AtomicBoolean known = new AtomicBoolean();
    TcpNetwork one =
        bind(host -> {
          lookups.add(host);
          if (!known.get()) {
            throw new UnknownHostException(host);
          }
          return ANY.getAddress();
        });
    TcpNetwork two = bind(B, 7);
    InetSocketAddress address = two.address();
    one.peer(B, InetSocketAddress.createUnresolved("two.test", address.getPort()));
    two.open(new Counter());
    one.open(a);
    Await.until("the peer is reported as unreachable", () -> a.hints.get() >= 2);
    known.set(true);
    sendOne(one, B);
    lookups.clear();
    two.close();
    bind(B, 7, address, NetworkLimits.DEFAULT).open(b);
    Await.until(
        "a frame arrives", () -> one.send(B, ByteBuffer.allocate(10)) && b.frames.get() > 0);
    assertThat(lookups).isNotEmpty().containsOnly("two.test");
  }

  @Test
  void aStalledDnsLookupDoesNotDelayOtherPeers() throws IOException {
    CountDownLatch gate = new CountDownLatch(1);
    TcpNetwork one =
        bind(host -> {
          try {
            gate.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
          throw new UnknownHostException(host);
        });
    TcpNetwork two = bind(B, 7);
    one.peer(new NodeId(3), InetSocketAddress.createUnresolved("three.test", 1));
    one.peer(B, two.address());
    two.open(b);
    one.open(a);
    sendOne(one, B);
    Await.until("a frame arrives", () -> b.frames.get() == 1);
    assertThat(a.hints).hasValue(0);
    gate.countDown();
    Await.until("the peer is reported as unreachable", () -> a.hints.get() > 0);
  }

  @Test
  void aRemovedPeerIsDisconnected() throws IOException {
    TcpNetwork one = bind(A, 7);
    TcpNetwork two = bind(B, 7);
    one.peer(B, two.address());
    one.open(a);
    two.open(b);
    sendOne(one, B);
    one.removePeer(B);
    assertThat(one.send(B, ByteBuffer.allocate(1))).isFalse();
    Await.until("the peer is reported as unreachable", () -> b.hints.get() >= 1);
  }

  @Test
  void aBindFailureReportsTheAddress() throws IOException {
    InetSocketAddress taken = bind(A, 7).address();
    assertThatThrownBy(() -> bind(B, 7, taken, NetworkLimits.DEFAULT))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("cannot listen for peers on " + taken);
  }

  @Test
  void sendingAnOversizedFrameThrows() throws IOException {
    TcpNetwork one = bind(A, 7, ANY, NetworkLimits.DEFAULT.withSizes(1024, 4096));
    one.open(a);
    assertThatThrownBy(() -> one.send(B, ByteBuffer.allocate(1025)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aSlowReaderCausesBackpressure() throws Exception {
    NetworkLimits limits = NetworkLimits.DEFAULT.withSizes(1 << 20, 4 << 20);
    TcpNetwork one = bind(A, 7, ANY, limits);
    TcpNetwork two = bind(B, 7, ANY, limits);
    CountDownLatch gate = new CountDownLatch(1);
    Counter slow =
        new Counter() {
          @Override
          public void received(NodeId from, ByteBuffer frame) {
            try {
              gate.await();
            } catch (InterruptedException e) {
              throw new AssertionError(e);
            }
            super.received(from, frame);
          }
        };
    one.peer(B, two.address());
    two.open(slow);
    one.open(a);
    sendOne(one, B);
    int accepted = 0;
    for (int i = 0; i < 100; i++) {
      accepted += one.send(B, ByteBuffer.allocate(1 << 20)) ? 1 : 0;
    }
    gate.countDown();
    assertThat(accepted).isBetween(1, 60);
    int expected = accepted + 1;
    Await.until("all accepted frames arrive", () -> slow.frames.get() == expected);
  }

  private static final NetworkLimits IMPATIENT =
      new NetworkLimits(
          1 << 20,
          1 << 20,
          Duration.ofSeconds(10),
          Duration.ofSeconds(1),
          Duration.ofMillis(10),
          Duration.ofMillis(50));

  /**
   * Acts as a peer that sends its hello {@code times} times and then stops responding, as in a
   * network partition.
   */
  private static void agree(Socket socket, int times) throws IOException {
    socket.setSoTimeout(20_000);
    var in = new DataInputStream(socket.getInputStream());
    byte[] hello = new byte[in.readInt()];
    in.readInt();
    in.readFully(hello);
    var answer = new Hello(Hello.VERSION, 7, B, A, "").encode();
    ByteBuf bytes = Unpooled.buffer();
    for (int i = 0; i < times; i++) {
      new FrameWriter().write(bytes, answer.remaining(), answer);
    }
    bytes.readBytes(socket.getOutputStream(), bytes.readableBytes());
  }

  @Test
  @Tag("slow")
  void reconnectsToAnUnresponsivePeer() throws IOException {
    TcpNetwork one = bind(A, 7, ANY, IMPATIENT);
    try (ServerSocket peer = new ServerSocket(FreePorts.pick(), 10, ANY.getAddress())) {
      one.peer(B, new InetSocketAddress(ANY.getAddress(), peer.getLocalPort()));
      one.open(a);
      peer.setSoTimeout(20_000);
      try (Socket first = peer.accept()) {
        agree(first, 2);
        try (Socket second = peer.accept()) {
          agree(second, 1);
          sendOne(one, B);
        }
      }
    }
    assertThat(a.frames).as("a repeated hello is no frame of the peer").hasValue(0);
  }

  @Test
  @Tag("slow")
  void anIdleConnectionStaysOpen() throws IOException {
    TcpNetwork one = bind(A, 7, ANY, IMPATIENT);
    TcpNetwork two = bind(B, 7, ANY, IMPATIENT);
    one.peer(B, two.address());
    one.peer(new NodeId(3), freeAddress());
    two.open(b);
    one.open(a);
    sendOne(one, B);
    // The attempts to reach node 3 take more than twice the idle timeout.
    int refused = a.hints.get();
    Await.until("100 failed connection attempts", () -> a.hints.get() > refused + 100);
    assertThat(b.hints).hasValue(0);
    assertThat(one.send(B, ByteBuffer.allocate(1))).isTrue();
  }

  private void refusesBytes(byte[] bytes) throws IOException {
    TcpNetwork one = bind(A, 7);
    one.open(a);
    try (Socket socket = new Socket(ANY.getAddress(), one.address().getPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write(bytes);
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    }
    assertThat(a.frames).hasValue(0);
  }

  @Test
  void anOversizedFrameClosesTheConnection() throws IOException {
    refusesBytes(new byte[] {0x7f, 0, 0, 0, 1, 2, 3, 4});
  }

  @Test
  void aNegativeLengthClosesTheConnection() throws IOException {
    refusesBytes(new byte[] {-1, -1, -1, -1, 1, 2, 3, 4});
  }

  @Test
  void aWrongChecksumClosesTheConnection() throws IOException {
    refusesBytes(new byte[] {0, 0, 0, 2, 1, 2, 3, 4, 5, 6});
  }

  @Test
  @Tag("slow")
  void closesAConnectionThatStallsBeforeTheHandshake() throws IOException {
    refusesBytes(new byte[] {0, 0});
  }
}
