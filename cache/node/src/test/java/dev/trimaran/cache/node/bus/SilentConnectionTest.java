package dev.trimaran.cache.node.bus;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import io.netty.channel.EventLoop;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The receipts by which a dialer notices a silent connection. A socket plays the other node. */
class SilentConnectionTest implements TcpBus.Receiver {

  private static final byte[] FRAME = {1, 2, 3};

  private final EventLoop loop = Transport.NIO.loop("test-bus", true);
  private final TcpBus bus =
      new TcpBus(loop, Transport.NIO, new TcpBus.Identity("node:1", "secret"), this);
  private final BlockingQueue<byte[]> frames = new LinkedBlockingQueue<>();

  @AfterEach
  void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Override
  public void received(String from, byte[] frame) {
    frames.add(frame);
  }

  @Override
  public void unreachable(String address) {}

  private static void write(Socket socket, byte[] frame) throws IOException {
    var out = new DataOutputStream(socket.getOutputStream());
    out.writeInt(frame.length);
    out.write(frame);
  }

  private static byte[] read(Socket socket) throws IOException {
    var in = new DataInputStream(socket.getInputStream());
    return in.readNBytes(in.readInt());
  }

  @Test
  void aDialerReplacesAConnectionWithoutReceipts() throws IOException {
    bus.limitStalls(20);
    try (var server = new ServerSocket(FreePorts.pick(), 1, InetAddress.getByName("127.0.0.1"))) {
      Runnable send =
          () -> {
            bus.send("127.0.0.1:" + server.getLocalPort(), Bus.Channel.CONTROL, FRAME);
            bus.flush();
          };
      loop.scheduleWithFixedDelay(send, 0, 5, TimeUnit.MILLISECONDS);
      try (Socket peer = server.accept()) {
        var handshake = new Handshake("secret");
        write(peer, handshake.challenge());
        assertThat(handshake.verify(read(peer))).isEqualTo("node:1");
        write(peer, handshake.welcome());
        assertThat(read(peer)).isEqualTo(BusFrames.RECEIPT);
        server.setSoTimeout((int) Await.TIMEOUT.toMillis());
        server.accept().close();
      }
    }
  }

  @Test
  void anAcceptorSendsReceiptsOnlyOnRequest() throws IOException, InterruptedException {
    bus.limitStalls(1);
    var address = new InetSocketAddress("127.0.0.1", FreePorts.pick());
    bus.listen(address);
    try (var peer = new Socket(address.getAddress(), address.getPort())) {
      var handshake = new Handshake("secret");
      write(peer, requireNonNull(handshake.answer(read(peer), "node:2")));
      assertThat(handshake.isWelcome(read(peer))).isTrue();
      for (int i = 0; i < 3; i++) {
        write(peer, FRAME);
        assertThat(frames.take()).isEqualTo(FRAME);
      }
      assertThat(peer.getInputStream().available()).isZero();
      write(peer, BusFrames.RECEIPT);
      assertThat(read(peer)).isEqualTo(BusFrames.RECEIPT);
      assertThat(read(peer)).isEqualTo(BusFrames.RECEIPT);
      write(peer, FRAME);
      assertThat(read(peer)).isEqualTo(BusFrames.RECEIPT);
      assertThat(frames.take()).isEqualTo(FRAME);
    }
  }
}
