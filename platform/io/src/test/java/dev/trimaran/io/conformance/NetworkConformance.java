package dev.trimaran.io.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/**
 * Conformance tests for a {@link Network}. They cover normal operation and the behavior after a
 * peer has stopped.
 */
public abstract class NetworkConformance {

  /** The first of the three test nodes. */
  protected static final NodeId A = new NodeId(1);

  /** The second test node. */
  protected static final NodeId B = new NodeId(2);

  /** The third test node. */
  protected static final NodeId C = new NodeId(3);

  /** A receiver that records incoming frames and notifications that a peer is unreachable. */
  protected static final class Recorder implements Network.Receiver {

    private final List<String> seen = new ArrayList<>();
    private final Set<NodeId> removedBy = new TreeSet<>();

    @Override
    public synchronized void received(NodeId from, ByteBuffer frame) {
      seen.add(from + ":" + UTF_8.decode(frame));
    }

    @Override
    public synchronized void unreachable(NodeId peer) {
      seen.add("unreachable " + peer);
    }

    @Override
    public synchronized void removed(NodeId reporter) {
      removedBy.add(reporter);
    }

    /** Returns the peers that have reported this node's removal. */
    public synchronized Set<NodeId> removedBy() {
      return Set.copyOf(removedBy);
    }

    /**
     * Returns everything received so far. A frame is listed as {@code sender:text}, and a
     * notification as {@code unreachable peer}.
     */
    public synchronized List<String> seen() {
      return List.copyOf(seen);
    }

    /**
     * Returns the frames received so far, in the format of {@link #seen} but without the
     * notifications.
     */
    public List<String> frames() {
      return seen().stream().filter(line -> !line.startsWith("unreachable")).toList();
    }
  }

  /** Returns a node's network without opening it. Repeated calls must return the same instance. */
  protected abstract Network network(NodeId node);

  /** Stops a node, so that nothing responds at its address. */
  protected abstract void end(NodeId node);

  /** Waits until {@code condition} is true, and fails the test on a timeout. */
  protected abstract void await(BooleanSupplier condition);

  /** Opens a node's network and returns a recorder of everything that the node receives. */
  protected final Recorder opened(NodeId node) {
    Recorder recorder = new Recorder();
    network(node).open(recorder);
    return recorder;
  }

  /** Returns the UTF-8 encoding of a string. */
  protected static ByteBuffer bytes(String text) {
    return ByteBuffer.wrap(text.getBytes(UTF_8));
  }

  /**
   * Retries a send until the network accepts the frame, because the connection may not be open yet.
   */
  protected final void send(NodeId from, NodeId to, ByteBuffer... parts) {
    await(() -> network(from).send(to, parts));
  }

  @Test
  void carriesFramesBothWays() {
    Recorder a = opened(A);
    Recorder b = opened(B);
    send(A, B, bytes("ping"));
    send(B, A, bytes("pong"));
    await(() -> a.frames().size() + b.frames().size() == 2);
    assertThat(b.frames()).containsExactly("1:ping");
    assertThat(a.frames()).containsExactly("2:pong");
  }

  @Test
  void joinsBuffersIntoOneFrameWithoutConsumingThem() {
    opened(A);
    Recorder b = opened(B);
    ByteBuffer first = bytes("xhe").position(1);
    ByteBuffer direct = ByteBuffer.allocateDirect(3).put(bytes("llo")).flip();
    send(A, B, first, direct, bytes(""), bytes("!"));
    await(() -> b.frames().size() == 1);
    assertThat(b.frames()).containsExactly("1:hello!");
    assertThat(first.position()).isEqualTo(1);
    assertThat(direct.remaining()).isEqualTo(3);
  }

  @Test
  void carriesEmptyAndLargeFrames() {
    opened(A);
    Recorder b = opened(B);
    String large = "0123456789abcdef".repeat(60_000);
    send(A, B, bytes(""));
    send(A, B, bytes(large));
    send(A, B, bytes("end"));
    await(() -> b.frames().size() == 3);
    assertThat(b.frames()).containsExactly("1:", "1:" + large, "1:end");
  }

  @Test
  void deliversManyFramesToTwoPeersWithoutLossOrDuplicates() {
    Recorder a = opened(A);
    Recorder b = opened(B);
    opened(C);
    for (int i = 0; i < 500; i++) {
      send(C, A, bytes("to a " + i));
      send(C, B, bytes("to b " + i));
    }
    await(() -> a.frames().size() == 500 && b.frames().size() == 500);
    assertThat(a.frames()).doesNotHaveDuplicates().startsWith("3:to a 0").endsWith("3:to a 499");
    assertThat(b.frames()).doesNotHaveDuplicates();
  }

  @Test
  void reportsAStoppedPeerAsUnreachable() {
    Recorder a = opened(A);
    Recorder b = opened(B);
    send(A, B, bytes("x"));
    send(B, A, bytes("x"));
    await(() -> a.frames().size() + b.frames().size() == 2);
    end(B);
    await(() -> a.seen().contains("unreachable 2"));
    await(() -> !network(A).send(B, bytes("y")));
  }

  @Test
  void sendingToAnUnknownNodeFails() {
    opened(A);
    assertThat(network(A).send(new NodeId(99), bytes("x"))).isFalse();
  }

  @Test
  void aRemovedNodeIsDisconnectedAndNotified() {
    Recorder a = opened(A);
    Recorder b = opened(B);
    Recorder c = opened(C);
    send(A, B, bytes("before"));
    await(() -> b.frames().size() == 1);
    network(B).updatePeers(Map.of(), Set.of(A));
    assertThat(network(B).send(A, bytes("after"))).isFalse();
    await(() -> a.removedBy().contains(B));
    network(A).send(B, bytes("after"));
    send(C, B, bytes("member"));
    await(() -> b.frames().size() >= 2);
    assertThat(b.frames()).containsExactly("1:before", "3:member");
    assertThat(b.removedBy()).isEmpty();
    assertThat(c.removedBy()).isEmpty();
  }

  @Test
  void aNodeThatWasRemovedWhileDownIsNotifiedWhenItReturns() {
    network(C).updatePeers(Map.of(), Set.of(A));
    opened(C);
    Recorder a = opened(A);
    await(() -> a.removedBy().contains(C));
  }

  @Test
  void ignoresItsOwnIdInAnUpdate() {
    opened(A);
    Recorder b = opened(B);
    network(A).updatePeers(Map.of(A, List.of("127.0.0.1:1")), Set.of(A));
    send(A, B, bytes("x"));
    await(() -> b.frames().size() == 1);
  }

  @Test
  void cannotBeOpenedTwice() {
    opened(A);
    assertThatThrownBy(() -> opened(A)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void aClosedNetworkRejectsSends() {
    Recorder a = opened(A);
    opened(B);
    send(B, A, bytes("x"));
    await(() -> a.frames().size() == 1);
    network(A).close();
    assertThat(network(A).send(B, bytes("y"))).isFalse();
    network(A).close();
  }
}
