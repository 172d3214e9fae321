package dev.trimaran.cache.node.bus;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.IpLiterals;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.io.loopback.FreePorts;
import io.netty.channel.EventLoop;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The bus mentions the cluster secret only when the secrets really differ. */
final class BusWarningsTest implements TcpBus.Receiver {

  private final EventLoop loop = Transport.NIO.loop("bus-test", true);
  private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();

  @AfterEach
  void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  @Override
  public void received(String from, byte[] frame) {}

  @Override
  public void unreachable(String address) {}

  private TcpBus bus(String secret) {
    TcpBus bus = new TcpBus(loop, Transport.NIO, new TcpBus.Identity("node:1", secret), this);
    bus.warnTo(warnings::add);
    return bus;
  }

  private void dial(int port) {
    TcpBus bus = bus("secret");
    loop.execute(() -> bus.send("127.0.0.1:" + port, Bus.Channel.CONTROL, new byte[1]));
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(FreePorts.pick(), 1, IpLiterals.parse("127.0.0.1").orElseThrow());
  }

  @Test
  void aHandshakeThatBreaksOffIsNotBlamedOnTheSecret() throws IOException {
    try (ServerSocket server = listen()) {
      dial(server.getLocalPort());
      try (Socket peer = server.accept()) {
        byte[] challenge = new Handshake("secret").challenge();
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        out.writeInt(challenge.length);
        out.write(challenge);
        DataInputStream in = new DataInputStream(peer.getInputStream());
        assertThat(Handshake.isAnswer(in.readNBytes(in.readInt()))).isTrue();
        peer.shutdownOutput();
        assertThat(in.read()).as("the dialer closes its end too").isEqualTo(-1);
      }
    }
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    assertThat(warnings).isEmpty();
  }

  @Test
  void bothEndsReportDifferentSecrets() throws IOException, InterruptedException {
    var address = new InetSocketAddress("127.0.0.1", FreePorts.pick());
    bus("another").listen(address);
    dial(address.getPort());
    assertThat(List.of(warnings.take(), warnings.take()))
        .anyMatch(text -> text.contains("has a different cluster secret"))
        .anyMatch(text -> text.contains("have the same cluster secret"));
  }

  @Test
  void aServerWithAnotherProtocolIsReportedAsSuch() throws IOException, InterruptedException {
    try (ServerSocket server = listen()) {
      dial(server.getLocalPort());
      try (Socket peer = server.accept()) {
        peer.getOutputStream().write("220 ready\r\n".getBytes(US_ASCII));
        assertThat(warnings.take())
            .contains("does not speak the protocol")
            .doesNotContain("secret");
      }
    }
  }

  @Test
  void reportsAClientOfAnotherProtocol() throws IOException, InterruptedException {
    var address = new InetSocketAddress("127.0.0.1", FreePorts.pick());
    bus("secret").listen(address);
    try (var client = new Socket(address.getAddress(), address.getPort())) {
      client.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
      assertThat(warnings.take()).contains("not the bus port");
    }
  }
}
