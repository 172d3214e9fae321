package dev.trimaran.io.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The states of a connection before its handshake, in virtual time. */
class TlsAcceptorTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final String START_OF_HELLO = "\026\003\001";

  private static Tls tls;

  private final AtomicInteger clearConnections = new AtomicInteger();

  @BeforeAll
  static void load(@TempDir Path directory) throws IOException {
    var request = CertificateRequest.server("server", "localhost");
    tls = CertificateAuthority.create("CA").issue(request).write(directory, "server").tls().load();
  }

  private EmbeddedChannel accept(boolean acceptsClearText) {
    var channel = new EmbeddedChannel();
    channel.freezeTime();
    TlsAcceptor.install(
        channel,
        new ListenerTls(tls, ClientAuth.NONE, acceptsClearText, clearConnections),
        new TlsAcceptor.Protocol(List.of(), first -> "no TLS: " + first),
        TIMEOUT);
    return channel;
  }

  private static ByteBuf bytes(String text) {
    return Unpooled.copiedBuffer(text, UTF_8);
  }

  private static void pass(EmbeddedChannel channel, Duration time) {
    channel.advanceTimeBy(time.toMillis(), TimeUnit.MILLISECONDS);
    channel.runPendingTasks();
  }

  @Test
  void aSilentClientIsClosedAtTheDeadlineWithoutAWarning() {
    long failures = tls.failedHandshakes();
    EmbeddedChannel channel = accept(false);
    pass(channel, TIMEOUT.minusMillis(1));
    assertThat(channel.isOpen()).isTrue();
    pass(channel, Duration.ofMillis(1));
    assertThat(channel.isOpen()).isFalse();
    assertThat(tls.failedHandshakes()).isEqualTo(failures);
  }

  @Test
  void sendingSlowlyDoesNotExtendTheDeadline() {
    long failures = tls.failedHandshakes();
    EmbeddedChannel channel = accept(false);
    pass(channel, TIMEOUT.minusMillis(1));
    channel.writeInbound(bytes(START_OF_HELLO));
    pass(channel, Duration.ofMillis(1));
    assertThat(channel.isOpen()).isFalse();
    assertThat(tls.failedHandshakes()).isEqualTo(failures + 1);
  }

  @Test
  void inOptionalModeTheDeadlineStartsWithTheHandshake() {
    EmbeddedChannel channel = accept(true);
    pass(channel, TIMEOUT.multipliedBy(2));
    channel.writeInbound(bytes(START_OF_HELLO));
    assertThat(channel.isOpen()).isTrue();
    pass(channel, TIMEOUT);
    assertThat(channel.isOpen()).isFalse();
    assertThat(clearConnections).hasValue(0);
  }

  @Test
  void aClearTextConnectionIsCountedUntilItCloses() {
    EmbeddedChannel channel = accept(true);
    channel.writeInbound(bytes("PING"));
    pass(channel, TIMEOUT);
    assertThat(channel.<ByteBuf>readInbound()).isEqualTo(bytes("PING"));
    assertThat(clearConnections).hasValue(1);
    channel.close();
    assertThat(clearConnections).hasValue(0);
  }

  @Test
  void aClearTextClientGetsAnErrorAndDoesNotReachTheApplication() {
    EmbeddedChannel channel = accept(false);
    channel.writeOutbound(bytes("from the application"));
    assertThat(channel.writeInbound(bytes("PING"))).isFalse();
    assertThat(channel.outboundMessages()).containsExactly(bytes("no TLS: PING"));
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aMalformedRecordRaisesNoExceptionInTheApplication() {
    EmbeddedChannel channel = accept(false);
    assertThat(channel.writeInbound(bytes("\026 is not a TLS record"))).isFalse();
    channel.checkException();
    assertThat(channel.isOpen()).isFalse();
  }
}
