package dev.trimaran.cache.node.listener;

import static io.netty.channel.ChannelOption.SO_KEEPALIVE;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.trimaran.cache.core.protocol.resp.RequestLimits;
import dev.trimaran.testsupport.Await;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the listener's transports, pipelining, blocking and limits, without a store. */
final class CacheListenerTest {

  private static final String PONG = "+PONG\r\n";

  private final EchoHandler commands = new EchoHandler();
  private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
  private EventLoop loop = Transport.AUTO.loop("test-cache", false);
  private CacheListener listener = listener(Transport.AUTO);

  private CacheListener listener(Transport transport) {
    return new CacheListener(loop, transport, HeapShare.whole(), commands, failure::complete);
  }

  private ByteClient connect() throws IOException {
    return new ByteClient(
        listener.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null));
  }

  private void limits(int clients, long queryBytes, int frameSeconds) {
    limits(clients, queryBytes, frameSeconds, ClientLimits.DEFAULT.waitingBytes(), 60);
  }

  private void limits(
      int clients, long queryBytes, int frameSeconds, long waitingBytes, int stuckSeconds) {
    ClientLimits usual = ClientLimits.DEFAULT;
    listener.limits(
        new ClientLimits(
            clients,
            RequestLimits.DEFAULT,
            queryBytes,
            0,
            usual.keepAliveSeconds(),
            frameSeconds,
            waitingBytes,
            stuckSeconds,
            usual.normal(),
            usual.pubsub()));
  }

  @AfterEach
  void close() {
    listener.close();
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
  }

  @ParameterizedTest
  @EnumSource(names = {"EPOLL", "IO_URING"})
  @EnabledOnOs(value = OS.LINUX, architectures = "amd64")
  void answersOverTheNativeTransports(Transport transport) throws IOException {
    // Containers often forbid io_uring. The test is then reported as skipped, which fails in CI.
    assumeTrue(transport.unavailableReason().isEmpty(), transport::unavailableReason);
    assertAnswersOver(transport);
  }

  @ParameterizedTest
  @EnumSource(
      names = {"EPOLL", "IO_URING"},
      mode = EnumSource.Mode.EXCLUDE)
  void answersOverThePortableTransports(Transport transport) throws IOException {
    assertThat(transport.unavailableReason()).isEmpty();
    assertAnswersOver(transport);
  }

  private void assertAnswersOver(Transport transport) throws IOException {
    close();
    loop = transport.loop("test-cache", false);
    listener = listener(transport);
    try (ByteClient wire = connect()) {
      assertThat(wire.say("*1\r\n$4\r\nPING\r\n").hear(7)).isEqualTo(PONG);
      assertThat(wire.say("ECHO 'a b'\r\n").hear(9)).isEqualTo("$3\r\na b\r\n");
    }
  }

  @Test
  void aConnectionThatStaysOpenGetsKeepAliveProbes() throws IOException {
    Callable<Boolean> isProbed =
        () -> listener.connections().iterator().next().channel().config().getOption(SO_KEEPALIVE);
    try (ByteClient wire = connect()) {
      assertThat(wire.say("PING\r\n").hear(7)).isEqualTo(PONG);
      Await.until("keepalive is on", () -> loop.submit(isProbed).get());
    }
  }

  @Test
  void aPipelineIsAnsweredInOneBatch() throws IOException {
    try (ByteClient wire = connect()) {
      assertThat(wire.say("PING\r\n".repeat(1000)).hear(7000)).isEqualTo(PONG.repeat(1000));
      assertThat(commands.bursts).isLessThan(20);
    }
  }

  /** The write itself makes the channel unwritable and writable again. */
  @Test
  void aReplyAboveTheWaterMarkIsSentOnce() {
    EmbeddedChannel channel = new EmbeddedChannel();
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(8, 16));
    CacheListener embedded =
        new CacheListener(
            channel.eventLoop(), Transport.NIO, HeapShare.whole(), commands, failure::complete);
    channel.pipeline().addLast(new Connection(embedded, 0));
    channel.pipeline().fireChannelActive();
    channel.writeInbound(Unpooled.copiedBuffer("ECHO 0123456789\r\nPING\r\n", US_ASCII));
    StringBuilder sent = new StringBuilder();
    for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
      sent.append(next.toString(US_ASCII));
      next.release();
    }
    channel.finishAndReleaseAll();
    assertThat(sent).hasToString("$10\r\n0123456789\r\n" + PONG);
  }

  @Test
  void aRequestMayArriveInPieces() throws IOException {
    try (ByteClient wire = connect()) {
      wire.say("*2\r\n$4\r\nEC").say("HO\r\n$10").say("0000\r\n");
      String large = "x".repeat(100_000);
      wire.say(large.substring(0, 70_000)).say(large.substring(70_000) + "\r\n");
      assertThat(wire.hear(100_011)).isEqualTo("$100000\r\n" + large + "\r\n");
    }
  }

  @Test
  void aBlockedClientKeepsItsReplyOrderAndDoesNotBlockOthers() throws IOException {
    try (ByteClient one = connect();
        ByteClient other = connect()) {
      one.say("PING\r\nBLOCK\r\nPING\r\n");
      assertThat(one.hear(7)).isEqualTo(PONG);
      assertThat(other.say("PING\r\nWAKE\r\n").hear(12)).isEqualTo(PONG + "+OK\r\n");
      assertThat(one.hear(15)).isEqualTo("+WOKEN\r\n" + PONG);
    }
  }

  @Test
  void heldRepliesWaitForTheirRelease() throws IOException {
    try (ByteClient one = connect();
        ByteClient other = connect()) {
      one.say("HOLD\r\n");
      other.say("PING\r\n").hear(7);
      one.say("PING\r\n");
      assertThat(other.say("WAKE\r\n").hear(5)).isEqualTo("+OK\r\n");
      assertThat(one.hear(20)).isEqualTo("+OK\r\n+WOKEN\r\n" + PONG);
    }
  }

  @Test
  void malformedInputGetsAProtocolErrorAndIsDisconnected() throws IOException {
    try (ByteClient wire = connect()) {
      assertThat(wire.say("PING\r\n*x\r\nPING\r\n").hearAll())
          .isEqualTo(PONG + "-ERR Protocol error: invalid multibulk length\r\n");
    }
  }

  @Test
  void quitAnswersAndCloses() throws IOException {
    try (ByteClient wire = connect()) {
      assertThat(wire.say("QUIT\r\nPING\r\n").hearAll()).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void aClientBeyondMaxclientsIsRejectedWithAnError() throws IOException {
    limits(1, 1 << 30, 0);
    try (ByteClient first = connect();
        ByteClient second = connect()) {
      assertThat(first.say("PING\r\n").hear(7)).isEqualTo(PONG);
      assertThat(second.hearAll()).isEqualTo("-ERR max number of clients reached\r\n");
    }
  }

  @Test
  void aQueryBufferHasALimit() throws IOException {
    limits(10, 100_000, 0);
    try (ByteClient wire = connect()) {
      wire.say("*2\r\n$4\r\nECHO\r\n$1000000\r\n" + "x".repeat(70_000));
      wire.say("x".repeat(60_000));
      assertThat(wire.hearAll()).isEmpty();
    } catch (IOException closedByServer) {
      // "Broken pipe" occurs if the server had no unread input when it closed the connection, and
      // the client then sent more.
      assertThat(closedByServer).hasMessageMatching(".*(reset|Broken pipe).*");
    }
  }

  @Test
  @Tag("slow")
  void anIncompleteRequestTimesOut() throws IOException {
    limits(10, 1 << 30, 1);
    try (ByteClient wire = connect()) {
      assertThat(wire.say("*2\r\n$4\r\nECH").hearAll()).isEmpty();
    }
  }

  @Test
  void aSlowReaderGetsAllItsRepliesAndDoesNotBlockOtherClients() throws Exception {
    limits(10, 1 << 30, 0, 1 << 20, 60);
    try (ByteClient slow = connect();
        ByteClient other = connect()) {
      String request = "*2\r\n$4\r\nECHO\r\n$100000\r\n" + "x".repeat(100_000) + "\r\n";
      Thread writer =
          Thread.startVirtualThread(() -> {
            try {
              slow.say(request.repeat(200));
            } catch (IOException closed) {
              failure.complete(closed);
            }
          });
      for (int i = 0; i < 100; i++) {
        assertThat(other.say("PING\r\n").hear(7)).isEqualTo(PONG);
      }
      assertThat(slow.hear(200 * 100_011)).hasSize(200 * 100_011);
      writer.join();
      assertThat(failure).isNotDone();
    }
  }

  @Test
  @Tag("slow")
  void aClientThatNeverReadsIsDisconnectedUnderBackpressure() throws Exception {
    limits(10, 1 << 30, 0, 1 << 20, 1);
    String request = "*2\r\n$4\r\nECHO\r\n$100000\r\n" + "x".repeat(100_000) + "\r\n";
    try (ByteClient stuck = connect();
        ByteClient other = connect()) {
      assertThatThrownBy(() -> stuck.say(request.repeat(1000)))
          .hasMessageMatching(".*(reset|Broken pipe).*");
      assertThat(other.say("PING\r\n").hear(7)).isEqualTo(PONG);
    }
  }

  @Test
  void anUnexpectedExceptionIsReportedAsFatalAndClosesTheConnection() throws Exception {
    try (ByteClient wire = connect()) {
      wire.say("BUG\r\n");
      assertThat(failure.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS)).hasMessage("a bug");
      assertThat(wire.hearAll()).isEmpty();
    }
  }
}
