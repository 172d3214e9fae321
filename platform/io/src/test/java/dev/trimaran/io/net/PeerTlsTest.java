package dev.trimaran.io.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.base.tls.IpLiterals;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.pki.PemWriter;
import dev.trimaran.testsupport.Await;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mutual TLS on the peer port. Node A has the smaller ID, so it dials. */
@Tag("slow")
class PeerTlsTest {

  private static final NodeId A = new NodeId(1);
  private static final NodeId B = new NodeId(2);
  private static final InetAddress LOOPBACK = IpLiterals.parse("127.0.0.1").orElseThrow();
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final CertificateAuthority CA = CertificateAuthority.create("nodes");
  private static final Credential NODE = issue(CA, "node");
  private static final Credential OTHER_NODE = issue(CA, "other");

  private static final class Node implements Network.Receiver {
    final TcpNetwork network;
    final AtomicInteger frames = new AtomicInteger();
    final AtomicInteger unreachable = new AtomicInteger();
    final AtomicInteger removals = new AtomicInteger();
    final AtomicInteger clearText = new AtomicInteger();
    final Queue<String> warnings = new ConcurrentLinkedQueue<>();

    Node(TcpNetwork network) {
      this.network = network;
      network.warnTo(warnings::add);
      network.countClearTextConnections(clearText);
      network.answerInquiries(question -> UTF_8.encode("answer to " + question));
      network.open(this);
    }

    @Override
    public void received(NodeId from, ByteBuffer frame) {
      frames.incrementAndGet();
    }

    @Override
    public void unreachable(NodeId peer) {
      unreachable.incrementAndGet();
    }

    @Override
    public void removed(NodeId reporter) {
      removals.incrementAndGet();
    }

    Node dials(Node other, String host) {
      String address = host + ":" + other.network.address().getPort();
      network.updatePeers(Map.of(other.network.self(), List.of(address)), Set.of());
      return this;
    }

    Node dials(Node other) {
      return dials(other, "127.0.0.1");
    }

    /** Waits until a new frame has arrived. The frame is longer than one TLS record. */
    void reaches(Node other) {
      int before = other.frames.get();
      Await.until(
          "a frame arrives",
          () ->
              network.send(other.network.self(), ByteBuffer.allocate(20_000))
                  && other.frames.get() > before);
    }

    void warns(String part) {
      Await.asserted(() -> assertThat(warnings).anyMatch(text -> text.contains(part)));
    }

    String ask(@Nullable Tls tls) throws IOException {
      return UTF_8
          .decode(Inquiry.ask(network.address(), "x", TIMEOUT, tls).orElseThrow())
          .toString();
    }
  }

  @TempDir private Path directory = Path.of("");
  private final List<Closeable> resources = new ArrayList<>();
  private Duration stallTimeout = TIMEOUT;

  @AfterEach
  void close() throws IOException {
    for (Closeable resource : resources) {
      resource.close();
    }
  }

  private static Credential issue(CertificateAuthority authority, String name) {
    return authority.issue(CertificateRequest.node(name, "127.0.0.1"));
  }

  private Tls.Builder tls(String name, Credential credential) throws IOException {
    Path authorities = CA.writeCertificate(directory.resolve(name + "-ca.crt"));
    return credential.write(directory, name).tls().trust(authorities);
  }

  private Node start(NodeId id, @Nullable Tls tls) throws IOException {
    var endpoint =
        new TcpNetwork.Endpoint(id, 7, new InetSocketAddress(LOOPBACK, FreePorts.pick()));
    Duration retry = Duration.ofMillis(200);
    var limits =
        new NetworkLimits(
            1 << 20, 1 << 20, stallTimeout, stallTimeout, Duration.ofMillis(20), retry);
    var network = TcpNetwork.bind(endpoint, limits, new SeededRandomness(1), tls);
    resources.add(network);
    return new Node(network);
  }

  /** Checks that both a node and an inquiry are rejected, and that both sides name the cause. */
  private void assertRejected(Tls dialer, Tls acceptor, String dialerCause, String acceptorCause)
      throws IOException {
    Node b = start(B, acceptor);
    b.network.updatePeers(Map.of(), Set.of(A)); // Only an authenticated node may learn this.
    Node a = start(A, dialer).dials(b);
    a.warns(dialerCause);
    b.warns(acceptorCause);
    Await.until("the peer is reported as unreachable", () -> a.unreachable.get() > 0);
    assertThat(a.network.send(B, ByteBuffer.allocate(1))).isFalse();
    assertThat(a.removals).hasValue(0);
    assertThatThrownBy(() -> b.ask(dialer))
        .isInstanceOf(Inquiry.TlsFailure.class)
        .hasMessageContaining(dialerCause);
  }

  @Test
  void nodesOfOneCaExchangeFramesAndAnswerInquiries() throws IOException {
    Tls dialer = tls("a", NODE).load();
    Node b = start(B, tls("b", OTHER_NODE).allowedNames(List.of("node")).load());
    Node a = start(A, dialer).dials(b);
    a.reaches(b);
    b.reaches(a);
    assertThat(b.ask(dialer)).isEqualTo("answer to x");
    b.network.updatePeers(Map.of(), Set.of(A));
    Await.until("the removal is reported", () -> a.removals.get() > 0);
    assertThat(a.warnings).isEmpty();
  }

  @Test
  void aCallerWithoutACertificateIsRejected() throws IOException {
    Node b = start(B, tls("b", NODE).load());
    Tls anonymous = Tls.builder().trust(directory.resolve("b-ca.crt")).load();
    assertThatThrownBy(() -> b.ask(anonymous))
        .isInstanceOf(Inquiry.TlsFailure.class)
        .hasMessageContaining("client certificate");
    b.warns("sent no certificate");
    assertThatThrownBy(() -> start(A, anonymous)).hasMessageContaining("mutual");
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
    Node b = start(B, tls("b", CA.issue(CertificateRequest.node("b", "localhost"))).load());
    Node a = start(A, tls("a", NODE).load()).dials(b, "127.0.0.1");
    a.warns("localhost");
    b.warns("rejected this side's certificate");
    assertThat(b.frames).hasValue(0);
    a.dials(b, "localhost").reaches(b);
  }

  @Test
  void clearTextIsRejectedIfTlsIsRequired() throws IOException {
    Node b = start(B, tls("b", NODE).load());
    b.network.updatePeers(Map.of(), Set.of(A));
    Node a = start(A, null).dials(b);
    a.warns("requires TLS");
    b.warns("clear text");
    assertThat(a.removals).hasValue(0);
    assertThatThrownBy(() -> b.ask(null))
        .isInstanceOf(Inquiry.TlsFailure.class)
        .hasMessageContaining("requires TLS");
    assertThat(b.warnings).as("the rate of warnings is limited").hasSize(1);
  }

  @Test
  void aNodeThatRequiresTlsDoesNotFallBack() throws IOException {
    Tls dialer = tls("a", NODE).load();
    Node b = start(B, null);
    Node a = start(A, dialer).dials(b);
    a.warns("check that it uses TLS");
    b.warns("this node has no peer certificate");
    Await.until("the peer is reported as unreachable", () -> a.unreachable.get() > 0);
    assertThat(a.network.send(B, ByteBuffer.allocate(1))).isFalse();
    assertThatThrownBy(() -> b.ask(dialer))
        .isInstanceOf(Inquiry.TlsFailure.class)
        .hasMessageContaining("has no TLS");
  }

  @Test
  void aProxyWithoutANodeBehindItIsNotATlsFailure() throws IOException {
    Tls dialer = tls("a", NODE).load();
    try (var proxy = new ServerSocket(FreePorts.pick(), 2, LOOPBACK)) {
      Thread.startVirtualThread(() -> {
        for (int i = 0; i < 2; i++) {
          try (Socket accepted = proxy.accept()) {
            accepted.shutdownOutput();
            accepted.getInputStream().readAllBytes();
          } catch (IOException e) {
            // The caller may reset the connection.
          }
        }
      });
      var address = new InetSocketAddress(LOOPBACK, proxy.getLocalPort());
      assertThatThrownBy(() -> Inquiry.ask(address, "x", TIMEOUT, dialer))
          .isInstanceOf(EOFException.class);
    }
  }

  @Test
  void optionalTlsWorksWithNodesWithoutTls() throws IOException {
    Tls optional = tls("a", NODE).mode(TlsMode.OPTIONAL).load();
    Node plain = start(B, null);
    Node dialer = start(A, optional).dials(plain);
    dialer.reaches(plain);
    assertThat(dialer.clearText).hasValue(1);
    assertThat(dialer.unreachable).as("the fallback is not a failure of the peer").hasValue(0);
    assertThat(plain.ask(optional)).isEqualTo("answer to x");
    plain.network.close();
    Await.until("the clear text connection is closed", () -> dialer.clearText.get() == 0);

    Node acceptor = start(B, optional);
    start(A, null).dials(acceptor).reaches(acceptor);
    assertThat(acceptor.clearText).hasValue(1);
    assertThat(acceptor.ask(null)).isEqualTo(acceptor.ask(optional));
  }

  @Test
  void aClearTextConnectionIsReplacedOnceTlsWorks() throws IOException {
    stallTimeout = Duration.ofSeconds(1);
    Credential foreign = issue(CertificateAuthority.create("foreign"), "node");
    Tls dialer = tls("a", foreign).mode(TlsMode.OPTIONAL).load();
    Node b = start(B, tls("b", NODE).mode(TlsMode.OPTIONAL).load());
    Node a = start(A, dialer).dials(b);
    a.reaches(b);
    a.warns("so clear text is tried");
    assertThat(b.clearText).hasValue(1);
    OTHER_NODE.write(directory, "a");
    dialer.reload();
    Await.until(
        "the clear text connection is closed", () -> a.clearText.get() + b.clearText.get() == 0);
    a.reaches(b);
    b.reaches(a);
  }

  @Test
  void aReloadClosesOnlyTheConnectionsThatAreNoLongerTrusted() throws IOException {
    CertificateAuthority next = CertificateAuthority.create("next");
    Tls dialer = tls("a", NODE).load();
    Tls acceptor = tls("b", OTHER_NODE).load();
    Node b = start(B, acceptor);
    Node a = start(A, dialer).dials(b);
    a.reaches(b);
    for (String name : List.of("a", "b")) {
      Path bundle = directory.resolve(name + "-ca.crt");
      PemWriter.writeCertificates(bundle, List.of(CA.certificate(), next.certificate()));
      issue(next, name).write(directory, name);
    }
    dialer.reload();
    acceptor.reload();
    a.reaches(b);
    assertThat(a.unreachable).hasValue(0);

    next.writeCertificate(directory.resolve("b-ca.crt"));
    acceptor.reload();
    b.warns("closing the connection");
    Await.until("the peer is reported as unreachable", () -> a.unreachable.get() > 0);
    a.reaches(b);
    Tls old = NODE.write(directory, "old").tls().trust(directory.resolve("b-ca.crt")).load();
    assertThatThrownBy(() -> b.ask(old)).hasMessageContaining("unknown CA");
  }

  @Test
  void aStalledHandshakeIsClosed() throws IOException {
    stallTimeout = Duration.ofMillis(50);
    Node b = start(B, tls("b", NODE).load());
    try (var socket = new Socket(LOOPBACK, b.network.address().getPort())) {
      socket.getOutputStream().write(new byte[] {22, 3, 3});
      socket.setSoTimeout((int) TIMEOUT.toMillis());
      assertThat(socket.getInputStream().readAllBytes()).hasSizeLessThan(50);
    }
  }

  @Test
  void theOldestPendingHandshakeMakesRoomForANode() throws IOException {
    Node b = start(B, tls("b", NODE).load());
    List<Socket> idle = new ArrayList<>();
    while (idle.size() < TcpNetwork.MAX_PENDING_HANDSHAKES) {
      idle.add(new Socket(LOOPBACK, b.network.address().getPort()));
      resources.add(idle.getLast());
    }
    start(A, tls("a", OTHER_NODE).load()).dials(b).reaches(b);
    b.warns("waiting to complete a handshake");
    assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
  }
}
