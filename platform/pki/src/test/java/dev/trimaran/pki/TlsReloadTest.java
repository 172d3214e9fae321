package dev.trimaran.pki;

import static dev.trimaran.pki.CertificateRequest.client;
import static dev.trimaran.pki.CertificateRequest.node;
import static dev.trimaran.pki.CertificateRequest.server;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.Reload;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsMode;
import dev.trimaran.base.tls.TlsProblem;
import dev.trimaran.base.tls.TlsProblem.Kind;
import dev.trimaran.base.tls.TlsVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that a reload reaches new, resumed and open connections, and survives broken files. */
@Tag("slow")
class TlsReloadTest {

  private static final CertificateAuthority CA = CertificateAuthority.create("CA");
  private static final Credential NODE = CA.issue(node("n1", "localhost"));
  private static final Credential ALICE = CA.issue(client("alice"));

  @TempDir Path directory;
  private Instant now = Instant.now();
  private final List<Kind> closed = new ArrayList<>();

  private Path crl() {
    return directory.resolve("ca.crl");
  }

  private Path bundle() {
    return directory.resolve("ca.crt");
  }

  private Tls.Builder with(Credential credential, String name) throws IOException {
    return credential
        .write(directory, name)
        .tls()
        .trust(bundle())
        .revocations(crl())
        .clock(() -> now);
  }

  @BeforeEach
  void writeAuthority() throws IOException {
    CA.writeCertificate(bundle());
    CA.writeRevocationList(crl());
  }

  private Tls.Registration register(Tls tls, SSLEngine engine) {
    return tls.register(engine, problem -> closed.add(problem.kind()));
  }

  @ParameterizedTest
  @EnumSource
  void aResumedSessionDoesNotBypassARevocation(TlsVersion version) throws IOException {
    Tls server = with(NODE, "n1").versions(version, version).load();
    Tls client = with(ALICE, "alice").load();
    assertThat(Handshake.mutual(client, server).succeeded()).isTrue();
    Instant before = now;
    now = now.plus(Duration.ofDays(400));
    Handshake resumed = Handshake.mutual(client, server);
    assertThat(resumed.succeeded()).as("only a resumed handshake ignores the expiry").isTrue();
    register(server, resumed.server.engine);
    assertThat(closed).containsExactly(Kind.EXPIRED);
    now = before;

    CA.writeRevocationList(crl(), ALICE.certificate());
    assertThat(server.reload()).isEqualTo(new Reload.Reloaded(0));
    Handshake rejected = Handshake.mutual(client, server);
    assertThat(server.explainAsServer(rejected.server.failure()).kind()).isEqualTo(Kind.REVOKED);
  }

  @ParameterizedTest
  @EnumSource
  void aClientDoesNotResumeASessionWithARevokedServer(TlsVersion version) throws Exception {
    Tls server = with(NODE, "n1").versions(version, version).load();
    Tls client = with(ALICE, "alice").load();
    SSLContext ofLibrary = SSLContext.getInstance("TLS");
    ofLibrary.init(
        new KeyManager[] {client.keyManager()}, new TrustManager[] {client.trustManager()}, null);
    Predicate<SSLContext> connects =
        context -> {
          SSLEngine engine = context.createSSLEngine("localhost", 1);
          engine.setUseClientMode(true);
          return new Handshake(engine, server.serverEngine(ClientAuth.REQUIRED)).succeeded();
        };
    // The second connection resumes the first, and receives a ticket of its own.
    assertThat(List.of(client.context(), ofLibrary, ofLibrary)).allMatch(connects);
    CA.writeRevocationList(crl(), NODE.certificate());
    client.reload();
    assertThat(List.of(client.context(), ofLibrary)).noneMatch(connects);
  }

  @Test
  void aReloadClosesOnlyTheConnectionsThatBecameUntrusted() throws IOException {
    Tls server = with(NODE, "n1").load();
    SSLEngine alice = Handshake.mutual(with(ALICE, "alice").load(), server).server.engine;
    register(server, alice);
    register(server, alice).close();
    register(server, Handshake.mutual(server, server).server.engine);
    assertThat(server.reload()).isEqualTo(new Reload.Unchanged());

    CA.writeRevocationList(crl(), ALICE.certificate());
    assertThat(server.withMode(TlsMode.OPTIONAL).reload()).isEqualTo(new Reload.Reloaded(1));
    assertThat(closed).containsExactly(Kind.REVOKED);
    register(server, alice); // A handshake that began before the reload.
    assertThat(server.closedConnections()).isEqualTo(2);
  }

  @Test
  void reloadingInvalidFilesKeepsThePreviousCertificates() throws IOException {
    Tls tls = with(NODE, "n1").load();
    Credential renewed = CA.issue(node("n1", "localhost"));
    PemWriter.writeCertificates(directory.resolve("n1.crt"), renewed.chain());
    assertReloadFails(tls, "does not match");
    CA.issue(node("n1", "localhost").expired()).write(directory, "n1");
    assertReloadFails(tls, "expired at");
    renewed.write(directory, "n1");
    Files.writeString(bundle(), "-----BEGIN CERTIFICATE-----\nMII", StandardOpenOption.APPEND);
    assertReloadFails(tls, "is incomplete");
    CA.writeCertificate(bundle());
    Files.writeString(crl(), "");
    assertReloadFails(tls, "has no CRL");
    Files.delete(crl());
    assertReloadFails(tls, "there is no file");
    assertThat(Handshake.mutual(tls, tls).succeeded()).isTrue();
    assertThat(tls.failedReloads()).isEqualTo(5);

    CA.writeRevocationList(crl());
    assertThat(tls.reload()).isEqualTo(new Reload.Reloaded(0));
    assertThat(tls.reloadFailure()).isEmpty();
    assertThat(Tls.peerCertificate(Handshake.mutual(tls, tls).client.engine.getSession()))
        .contains(renewed.certificate());
  }

  private static void assertReloadFails(Tls tls, String reason) {
    assertThat(tls.reload()).asString().contains(reason, "repeated=false");
    assertThat(tls.reload()).asString().contains(reason, "repeated=true");
    assertThat(tls.certificates()).isEqualTo(NODE.chain());
  }

  @Test
  void anAutomaticReloadHappensAtTheFirstHandshakeAfterTheInterval() throws IOException {
    Tls server = with(NODE, "n1").autoReload().load();
    Tls client = with(ALICE, "alice").load();
    CA.writeRevocationList(crl(), ALICE.certificate());
    assertThat(Handshake.mutual(client, server).succeeded()).isTrue();
    now = now.plus(Tls.RELOAD_INTERVAL);
    Handshake rejected = Handshake.mutual(client, server);
    assertThat(server.explainAsServer(rejected.server.failure()).kind()).isEqualTo(Kind.REVOKED);
  }

  @Test
  void warningsAreLimitedForEachKindOfProblem() throws IOException {
    Tls tls = with(NODE, "n1").load();
    assertThat(tls.recordFailure(Tls.CLEAR_TEXT_RECEIVED)).isTrue();
    assertThat(tls.recordFailure(Tls.CLEAR_TEXT_RECEIVED)).isFalse();
    assertThat(tls.recordFailure(new TlsProblem(Kind.EXPIRED, "expired"))).isTrue();
    now = now.plusSeconds(10);
    assertThat(tls.recordFailure(Tls.CLEAR_TEXT_RECEIVED)).isTrue();
    assertThat(tls.failedHandshakes()).isEqualTo(4);
  }
}
