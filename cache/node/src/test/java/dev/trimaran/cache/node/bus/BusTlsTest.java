package dev.trimaran.cache.node.bus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.IpLiterals;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.node.listener.Transport;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.testsupport.Await;
import io.netty.channel.EventLoop;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutual TLS on the bus. */
@Tag("slow")
final class BusTlsTest {

  private static final InetAddress LOOPBACK = IpLiterals.parse("127.0.0.1").orElseThrow();
  private static final long TIMEOUT_MS = 20_000;
  private static final CertificateAuthority CA = CertificateAuthority.create("nodes");
  private static final Credential NODE = issue(CA, "node");
  private static final Credential OTHER_NODE = issue(CA, "other");

  @TempDir private Path directory = Path.of("");
  private final EventLoop loop = Transport.NIO.loop("bus-test", true);

  private final class Node implements TcpBus.Receiver {
    final TcpBus bus;
    final int port;
    final AtomicInteger frames = new AtomicInteger();
    final AtomicInteger unreachable = new AtomicInteger();
    final AtomicInteger clearText = new AtomicInteger();
    final Queue<String> warnings = new ConcurrentLinkedQueue<>();

    Node(@Nullable Tls tls) throws IOException {
      this(tls, "secret");
    }

    Node(@Nullable Tls tls, String secret) throws IOException {
      port = FreePorts.pick();
      ListenerTls listener =
          tls == null
              ? null
              : new ListenerTls(
                  tls, ClientAuth.REQUIRED, tls.mode() == TlsMode.OPTIONAL, clearText);
      bus = new TcpBus(loop, Transport.NIO, new TcpBus.Identity("node:1", secret, listener), this);
      bus.warnTo(warnings::add);
      bus.limitHandshakes(TIMEOUT_MS, TcpBus.MAX_PENDING_HANDSHAKES);
      bus.listen(new InetSocketAddress(LOOPBACK, port));
    }

    @Override
    public void received(String from, byte[] frame) {
      frames.incrementAndGet();
    }

    @Override
    public void unreachable(String address) {
      unreachable.incrementAndGet();
    }

    /** Sends one frame, which is longer than a TLS record. */
    void send(Node other) {
      loop.execute(() -> {
        bus.send("127.0.0.1:" + other.port, Bus.Channel.CONTROL, new byte[20_000]);
        bus.flush();
      });
    }

    void reaches(Node other) {
      int before = other.frames.get();
      Await.until(
          "a frame arrives",
          () -> {
            send(other);
            return other.frames.get() > before;
          });
    }

    void warns(String part) {
      Await.asserted(() -> assertThat(warnings).anyMatch(text -> text.contains(part)));
    }
  }

  @AfterEach
  void stopLoop() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  private static Credential issue(CertificateAuthority authority, String name) {
    return authority.issue(CertificateRequest.node(name, "127.0.0.1"));
  }

  private Tls.Builder tls(String name, Credential credential) throws IOException {
    Path authorities = CA.writeCertificate(directory.resolve(name + "-ca.crt"));
    return credential.write(directory, name).tls().trust(authorities);
  }

  private void assertRejected(
      @Nullable Tls dialer, @Nullable Tls acceptor, String dialerCause, String acceptorCause)
      throws IOException {
    Node a = new Node(dialer);
    Node b = new Node(acceptor);
    a.send(b);
    a.warns(dialerCause);
    b.warns(acceptorCause);
    loop.submit(() -> {}).syncUninterruptibly();
    assertThat(b.frames).hasValue(0);
    assertThat(a.unreachable).as("a failed handshake must not start a failover").hasValue(0);
  }

  @Test
  void framesArriveAndAnExitIsStillDetectedAtOnce() throws IOException {
    Node a = new Node(tls("a", NODE).load());
    Node b = new Node(tls("b", OTHER_NODE).allowedNames(List.of("node")).load());
    a.send(b);
    Await.until("the frame arrives", () -> b.frames.get() == 1);
    assertThat(a.warnings).isEmpty();
    loop.execute(b.bus::close);
    Await.until(
        "the exit is detected",
        () -> {
          a.send(b);
          return a.unreachable.get() > 0;
        });
  }

  @Test
  void theSecretIsStillRequired() throws IOException {
    Tls tls = tls("a", NODE).load();
    Node b = new Node(tls, "another");
    new Node(tls).send(b);
    b.warns("different cluster secret");
    assertThat(b.frames).hasValue(0);
  }

  @Test
  void aDialerWithoutACertificateIsRejected() throws IOException {
    Tls acceptor = tls("b", NODE).load();
    Tls anonymous = Tls.builder().trust(directory.resolve("b-ca.crt")).load();
    assertRejected(anonymous, acceptor, "client certificate", "sent no certificate");
  }

  @Test
  void aCertificateOfTheClientsCaIsRejected() throws IOException {
    Credential client =
        CertificateAuthority.create("clients").issue(CertificateRequest.client("c"));
    assertRejected(tls("a", client).load(), tls("b", NODE).load(), "unknown CA", "unknown CA");
  }

  @Test
  void aCertificateOfAForeignCaWithTheSameNameIsRejected() throws IOException {
    Credential forged = issue(CertificateAuthority.create("nodes"), "node");
    assertRejected(tls("a", forged).load(), tls("b", NODE).load(), "unknown CA", "unknown CA");
  }

  @Test
  void aRevokedCertificateIsRejected() throws IOException {
    Path list = CA.writeRevocationList(directory.resolve("crl"), OTHER_NODE.certificate());
    assertRejected(
        tls("a", OTHER_NODE).load(), tls("b", NODE).revocations(list).load(), "revoked", "revoked");
  }

  @Test
  void aNameThatIsNotAllowedIsRejected() throws IOException {
    Tls acceptor = tls("b", NODE).allowedNames(List.of("node")).load();
    assertRejected(tls("a", OTHER_NODE).load(), acceptor, "not allowed", "allowed");
  }

  @Test
  void theDialerChecksTheHostThatItDialed() throws IOException {
    Tls acceptor = tls("b", CA.issue(CertificateRequest.node("b", "localhost"))).load();
    assertRejected(tls("a", NODE).load(), acceptor, "localhost", "rejected this side's");
  }

  @Test
  void aNodeThatRequiresTlsNeitherAcceptsNorSendsClearText() throws IOException {
    assertRejected(null, tls("b", NODE).load(), "requires TLS", "clear text");
    assertRejected(tls("a", NODE).load(), null, "check that it uses TLS", "no peer certificate");
  }

  @Test
  void optionalTlsWorksWithNodesWithoutTls() throws IOException {
    Node optional = new Node(tls("a", NODE).mode(TlsMode.OPTIONAL).load());
    Node plain = new Node(null);
    optional.send(plain);
    plain.send(optional);
    Await.until("both frames arrive", () -> plain.frames.get() == 1 && optional.frames.get() == 1);
    assertThat(optional.clearText).hasValue(2);
    assertThat(optional.unreachable).hasValue(0);
    loop.execute(plain.bus::close);
    Await.until("the clear-text connections close", () -> optional.clearText.get() == 0);
  }

  @Test
  void aClearTextConnectionIsReplacedOnceTlsWorks() throws IOException {
    Credential foreign = issue(CertificateAuthority.create("foreign"), "node");
    Tls dialer = tls("a", foreign).mode(TlsMode.OPTIONAL).load();
    Node a = new Node(dialer);
    a.bus.limitHandshakes(1_000, TcpBus.MAX_PENDING_HANDSHAKES);
    Node b = new Node(tls("b", NODE).mode(TlsMode.OPTIONAL).load());
    a.reaches(b);
    assertThat(b.clearText).hasValue(1);
    OTHER_NODE.write(directory, "a");
    dialer.reload();
    Await.until("TLS replaces clear text", () -> a.clearText.get() + b.clearText.get() == 0);
    a.reaches(b);
    assertThat(a.clearText).hasValue(0);
    assertThat(a.unreachable).hasValue(0);
  }

  @Test
  void aRevocationClosesAnOpenConnectionWithoutAFailover() throws IOException {
    Path list = CA.writeRevocationList(directory.resolve("crl"));
    Tls dialer = tls("a", OTHER_NODE).load();
    Tls acceptor = tls("b", NODE).revocations(list).load();
    Node a = new Node(dialer);
    Node b = new Node(acceptor);
    a.reaches(b);
    CA.writeRevocationList(list, OTHER_NODE.certificate());
    acceptor.reload();
    b.warns("closing the bus connection");
    a.warns("revoked");
    issue(CA, "renewed").write(directory, "a");
    dialer.reload();
    a.reaches(b);
    assertThat(a.unreachable).hasValue(0);
  }

  @Test
  void clearTextAfterTheChallengeIsNotTreatedAsTlsData() throws IOException {
    Tls tls = tls("a", NODE).load();
    Node a = new Node(tls);
    try (ServerSocket server = new ServerSocket(FreePorts.pick(), 1, LOOPBACK)) {
      loop.execute(
          () -> a.bus.send("127.0.0.1:" + server.getLocalPort(), Bus.Channel.CONTROL, new byte[1]));
      try (Socket peer = server.accept()) {
        Handshake inner = new Handshake("secret");
        byte[] injected = framed(new Handshake("secret").challenge());
        peer.getOutputStream()
            .write(ByteBuffer.allocate(2 * injected.length).put(injected).put(injected).array());
        var secure = (SSLSocket) tls.context().getSocketFactory().createSocket(peer, null, true);
        secure.getOutputStream().write(framed(inner.challenge()));
        DataInputStream in = new DataInputStream(secure.getInputStream());
        assertThat(inner.verify(in.readNBytes(in.readInt()))).isEqualTo("node:1");
      }
    }
  }

  private static byte[] framed(byte[] frame) {
    return ByteBuffer.allocate(Integer.BYTES + frame.length)
        .putInt(frame.length)
        .put(frame)
        .array();
  }

  @Test
  void aStalledHandshakeIsClosed() throws IOException {
    Node b = new Node(tls("b", NODE).load());
    b.bus.limitHandshakes(50, 1);
    try (var socket = new Socket(LOOPBACK, b.port)) {
      socket.getOutputStream().write(new byte[] {22, 3, 3});
      socket.setSoTimeout((int) TIMEOUT_MS);
      assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(100);
    }
  }

  @Test
  void theOldestPendingHandshakeMakesRoomForANode() throws IOException {
    Tls tls = tls("b", NODE).load();
    Node b = new Node(tls);
    b.bus.limitHandshakes(TIMEOUT_MS, 1);
    try (var idle = new Socket(LOOPBACK, b.port)) {
      new Node(tls).reaches(b);
      b.warns("waiting to authenticate");
      assertThat(idle.getInputStream().readAllBytes()).hasSizeLessThan(100);
    }
  }
}
