package dev.trimaran.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.io.net.NetworkLimits;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RealWorldTest {

  @TempDir Path directory;

  private RealWorldConfig config(InetSocketAddress listen) {
    return new RealWorldConfig(new NodeId(1), 7, directory, listen, Map.of());
  }

  @Test
  void leavesNothingLockedWhenItCannotListen() throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (RealWorld real = RealWorld.open(config(any))) {
      assertThat(real.address().getPort()).isPositive();
      assertThatThrownBy(() -> RealWorld.open(config(any))).hasMessageContaining("in use");
    }
    try (var taken = new ServerSocket(FreePorts.pick(), 1, any.getAddress())) {
      var listen = new InetSocketAddress(any.getAddress(), taken.getLocalPort());
      assertThatThrownBy(() -> RealWorld.open(config(listen)))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("cannot listen");
    }
    FileDisk.open(directory, "later").close();
  }

  @Test
  void releasesThePortWhenThePeersAreInvalid() throws IOException {
    var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.pick());
    NodeId self = new NodeId(1);
    var withItself = new RealWorldConfig(self, 7, directory, listen, Map.of(self, listen));
    assertThatThrownBy(() -> RealWorld.open(withItself)).hasMessageContaining("not its own peer");
    RealWorld.open(config(listen)).close();
  }

  @Test
  void nodesWithoutTimeoutsStayConnectedUntilAPeerIsRemoved() throws IOException {
    Duration forever = ChronoUnit.FOREVER.getDuration();
    var limits = new NetworkLimits(1024, 1024, forever, forever, forever, forever);
    var any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    NodeId one = new NodeId(1);
    NodeId two = new NodeId(2);
    try (var first =
            RealWorld.open(
                new RealWorldConfig(one, 7, directory.resolve("1"), any, Map.of(), limits));
        var second =
            RealWorld.open(
                new RealWorldConfig(two, 7, directory.resolve("2"), any, Map.of(), limits))) {
      var received = new AtomicBoolean();
      Network.Receiver receiver =
          new Network.Receiver() {
            @Override
            public void received(NodeId from, ByteBuffer frame) {
              received.set(true);
            }

            @Override
            public void unreachable(NodeId peer) {}
          };
      first.world().network().open(receiver);
      second.world().network().open(receiver);
      first.peer(two, second.address());
      second.peer(one, first.address());
      Await.until(
          "a frame arrives",
          () -> first.world().network().send(two, ByteBuffer.allocate(1)) && received.get());

      second.forget(one);
      first.forget(two);
      Await.asserted(
          () -> assertThat(first.world().network().send(two, ByteBuffer.allocate(1))).isFalse());
    }
  }
}
