package dev.trimaran.pki;

import static dev.trimaran.pki.CertificateRequest.client;
import static dev.trimaran.pki.CertificateRequest.node;
import static dev.trimaran.pki.CertificateRequest.server;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem;
import dev.trimaran.base.tls.TlsProblem.Kind;
import dev.trimaran.base.tls.TlsVersion;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509CRL;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks which certificates are accepted, and the cause that each side reports for the others. */
@Tag("slow")
class TlsHandshakeTest {

  private static final CertificateAuthority CA = CertificateAuthority.create("CA");
  private static final CertificateAuthority FOREIGN = CertificateAuthority.create("foreign CA");
  private static final Credential NODE =
      CA.issue(node("n1", "localhost", "127.0.0.1", "::1", "*.example.com"));

  @TempDir static Path directory;
  private static final AtomicInteger FILES = new AtomicInteger();

  private static Path file() {
    return directory.resolve("file" + FILES.incrementAndGet());
  }

  @BeforeAll
  static void writeSharedFiles() throws IOException {
    CA.writeCertificate(directory.resolve("ca.crt"));
    NODE.write(directory, "n1");
  }

  private Tls.Builder anonymous() throws IOException {
    return Tls.builder().trust(directory.resolve("ca.crt"));
  }

  private Tls.Builder with(Credential credential) throws IOException {
    Credential.Paths files =
        credential.equals(NODE)
            ? new CertificateDirectory(directory).credential("n1")
            : credential.write(file(), file());
    return anonymous().identity(files.certificate(), files.key());
  }

  private static void assertFails(
      Tls.Builder dialler, Tls.Builder listener, Kind atClient, Kind atServer) throws IOException {
    Tls client = dialler.load();
    Tls server = listener.load();
    Handshake handshake = Handshake.mutual(client, server);
    TlsProblem clientProblem = client.explainAsClient(handshake.client.failure());
    TlsProblem serverProblem = server.explainAsServer(handshake.server.failure());
    assertThat(List.of(clientProblem.kind(), serverProblem.kind()))
        .as("%s%n%s", clientProblem, serverProblem)
        .containsExactly(atClient, atServer);
  }

  private static boolean connects(Tls.Builder client, Tls.Builder server) throws IOException {
    return Handshake.mutual(client.load(), server.load()).succeeded();
  }

  @ParameterizedTest
  @EnumSource
  void aValidPairNegotiatesTheVersionAndTheApplicationProtocol(TlsVersion version)
      throws IOException {
    Tls tls = with(NODE).versions(version, version).load();
    Handshake handshake =
        new Handshake(
            tls.clientEngine("127.0.0.1", 1, "h2"),
            tls.serverEngine(ClientAuth.REQUIRED, "h2", "http/1.1"));
    assertThat(handshake.succeeded()).isTrue();
    SSLSession session = handshake.server.engine.getSession();
    assertThat(session.getProtocol()).isEqualTo(version.protocol());
    assertThat(handshake.server.engine.getApplicationProtocol()).isEqualTo("h2");
    assertThat(Tls.peerCertificate(session).flatMap(CertificateNames::commonName)).contains("n1");
  }

  @Test
  void bothSidesReportWhyAClientCertificateWasRejected() throws IOException {
    Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
    Map<Kind, Credential> faults =
        Map.of(
            Kind.EXPIRED, CA.issue(client("c").expired()),
            Kind.NOT_YET_VALID, CA.issue(client("c").valid(tomorrow, tomorrow.plusSeconds(9))),
            Kind.UNKNOWN_CA, FOREIGN.issue(client("c")),
            Kind.MISSING_USAGE, CA.issue(server("c", "localhost")));
    for (Map.Entry<Kind, Credential> fault : faults.entrySet()) {
      assertFails(with(fault.getValue()), with(NODE), fault.getKey(), fault.getKey());
    }
    assertFails(anonymous(), with(NODE), Kind.NO_CERTIFICATE, Kind.NO_CERTIFICATE);
  }

  @Test
  void bothSidesReportWhyAServerCertificateWasRejected() throws IOException {
    Credential expired = CA.issue(node("s", "localhost").expired());
    assertFails(with(NODE), with(expired), Kind.EXPIRED, Kind.EXPIRED);
    assertFails(with(NODE), with(CA.issue(client("s"))), Kind.MISSING_USAGE, Kind.MISSING_USAGE);
    // TLS has no specific alert for these two causes, so the server lists the possible causes.
    assertFails(with(NODE), with(CA.issue(node("s", "other"))), Kind.WRONG_HOST, Kind.REJECTED);
    Credential foreign = FOREIGN.issue(node("s", "localhost"));
    assertFails(with(NODE), with(foreign), Kind.UNKNOWN_CA, Kind.REJECTED);
  }

  @Test
  void serversAndClientsRejectARevokedCertificateOrIntermediateCa() throws IOException {
    CertificateAuthority intermediate = CA.intermediate("intermediate");
    Credential leaf = intermediate.issue(node("n2", "localhost"));
    assertThat(connects(with(leaf), with(leaf))).isTrue();
    Path ofCa = CA.writeRevocationList(file(), intermediate.certificate());
    for (Path crl : List.of(ofCa, intermediate.writeRevocationList(file(), leaf.certificate()))) {
      assertFails(with(NODE).revocations(crl), with(leaf), Kind.REVOKED, Kind.REVOKED);
      assertFails(
          with(leaf).revocations(crl), with(NODE).revocations(crl), Kind.REVOKED, Kind.REVOKED);
    }
    // The CA file itself lists a CA below the revoked one.
    CertificateAuthority lower = intermediate.intermediate("lower");
    Path all = PemWriter.writeCertificates(file(), List.of(lower.certificate(), CA.certificate()));
    assertFails(
        with(lower.issue(client("c"))),
        with(NODE).trust(all).revocations(ofCa),
        Kind.REJECTED,
        Kind.REVOKED);
  }

  @Test
  void anExpiredCrlInDerFormatRemainsInForce() throws Exception {
    Instant old = Instant.parse("2020-01-01T00:00:00Z");
    X509CRL list =
        CA.revocationList(
            Map.of(NODE.certificate().getSerialNumber(), old), old, old.plusSeconds(60));
    Tls.Builder server =
        with(CA.issue(node("s", "localhost"))).revocations(Files.write(file(), list.getEncoded()));
    assertFails(with(NODE), server, Kind.REJECTED, Kind.REVOKED);
    assertThat(connects(with(CA.issue(client("c"))), server)).isTrue();
    assertThat(server.load().checkAsServer(List.of()))
        .singleElement()
        .asString()
        .contains("expired at 2020", "remains in force");
  }

  @Test
  void aCrlWithABadSignatureIsRejectedButOneOfAnotherCaIsOnlyReported() throws Exception {
    byte[] damaged = CA.revocationList().getEncoded();
    damaged[damaged.length - 1] ^= 1;
    assertThatThrownBy(with(NODE).revocations(Files.write(file(), damaged))::load)
        .hasMessageContaining("does not have a valid signature");
    Path ofNamesake =
        CertificateAuthority.create("CA").writeRevocationList(file(), NODE.certificate());
    Tls tls = with(NODE).revocations(ofNamesake).load();
    assertThat(Handshake.mutual(tls, tls).succeeded()).isTrue();
    assertThat(tls.checkAsServer(List.of())).extracting(TlsProblem::kind).containsExactly(Kind.CRL);
  }

  @Test
  void onlyAValidCaCanVouchForACertificate() throws IOException {
    Credential bySibling = new CertificateAuthority(NODE).issue(client("root"));
    assertFails(with(bySibling), with(NODE), Kind.REJECTED, Kind.MISSING_USAGE);
    Path pinned = PemWriter.writeCertificates(file(), NODE.chain());
    assertThat(connects(with(NODE), with(NODE).trust(pinned))).isTrue();
    assertFails(with(bySibling), with(NODE).trust(pinned), Kind.REJECTED, Kind.MISSING_USAGE);
    Credential byNamesake = CertificateAuthority.create("CA").issue(client("c"));
    assertFails(with(byNamesake), with(NODE), Kind.REJECTED, Kind.UNKNOWN_CA);
    CertificateAuthority expired =
        CertificateAuthority.create("old", Instant.EPOCH, Instant.EPOCH.plusSeconds(60));
    Tls.Builder server = with(NODE).trust(expired.writeCertificate(file()));
    assertFails(with(expired.issue(client("c"))), server, Kind.REJECTED, Kind.EXPIRED);
  }

  @Test
  void allowedNamesMatchTheCommonNameOrAnAlternativeName() throws IOException {
    for (String name : List.of("n1", "CN:n1", "DNS:a.example.com", "127.0.0.1")) {
      Tls.Builder tls = with(NODE).allowedNames(List.of("other", name));
      assertThat(connects(tls, tls)).as(name).isTrue();
    }
    for (String name : List.of("n2", "CN:localhost", "DNS:n1")) {
      Tls.Builder server = with(NODE).allowedNames(List.of(name));
      assertFails(with(NODE), server, Kind.REJECTED, Kind.NAME_NOT_ALLOWED);
    }
    assertFails(
        with(NODE).allowedNames(List.of("n2")), with(NODE), Kind.NAME_NOT_ALLOWED, Kind.REJECTED);
  }

  @Test
  void hostsMatchByNameWildcardOrAddress() {
    Predicate<String> matches = host -> CertificateNames.matchesHost(NODE.certificate(), host);
    assertThat(List.of("LOCALHOST.", "a.example.com", "[::1]", "0:0:0:0:0:0:0:1", "127.0.0.1"))
        .allMatch(matches);
    assertThat(List.of("n1", "example.com", "a.b.example.com", ".example.com", "127.0.0.2", ""))
        .noneMatch(matches);
  }

  @Test
  void aClientVerifiesTheHostNameEvenIfTheCallerDoesNotRequestIt() throws IOException {
    Tls tls = with(NODE).load();
    for (SSLEngine engine :
        List.of(tls.context().createSSLEngine("other", 1), tls.context().createSSLEngine())) {
      engine.setUseClientMode(true);
      Handshake handshake = new Handshake(engine, tls.serverEngine(ClientAuth.NONE));
      assertThat(tls.explainAsClient(handshake.client.failure()).kind()).isEqualTo(Kind.WRONG_HOST);
    }
    assertThat(connects(with(NODE).serverName("db"), with(CA.issue(node("s", "db"))))).isTrue();
  }

  @Test
  void anOptionalClientCertificateMustStillBeTrusted() throws IOException {
    Tls server = with(NODE).load();
    Predicate<Tls> admitted =
        client ->
            new Handshake(
                    client.clientEngine("localhost", 1), server.serverEngine(ClientAuth.OPTIONAL))
                .succeeded();
    assertThat(anonymous().load()).matches(admitted);
    assertThat(with(FOREIGN.issue(client("c"))).load()).matches(admitted.negate());
  }

  @Test
  void withoutACaFileNoPrivateCertificateIsTrusted() throws IOException {
    Tls.Builder withoutCa = NODE.write(file(), file()).tls();
    assertFails(withoutCa, with(NODE), Kind.UNKNOWN_CA, Kind.REJECTED);
    assertFails(with(NODE), withoutCa, Kind.REJECTED, Kind.UNKNOWN_CA);
  }

  @Test
  void skippingVerificationAcceptsSelfSignedCertificatesAndExcludesACaFile() throws IOException {
    Tls.Builder auto =
        Credential.selfSigned(node("auto")).write(file(), file()).tls().insecureSkipVerify();
    assertThat(connects(auto, auto)).isTrue();
    assertThatThrownBy(anonymous().insecureSkipVerify()::load).hasMessageContaining("no effect");
  }

  @Test
  void aSeparateCertificateIsUsedForOutgoingConnections() throws IOException {
    Credential.Paths dialling = CA.issue(client("dialler")).write(file(), file());
    Tls tls =
        with(CA.issue(server("s", "localhost")))
            .clientIdentity(dialling.certificate(), dialling.key())
            .load();
    assertThat(Handshake.mutual(tls, tls).succeeded()).isTrue();
    assertThat(tls.checkAsPeer(List.of("localhost"))).isEmpty();
  }

  @Test
  void versionsAndCipherSuitesCanBeRestricted() throws IOException {
    Tls.Builder old = with(NODE).versions(TlsVersion.TLS_1_2, TlsVersion.parse("TLS1.2"));
    Tls.Builder modern = with(NODE).versions(TlsVersion.TLS_1_3, TlsVersion.TLS_1_3);
    assertFails(old, modern, Kind.INCOMPATIBLE, Kind.INCOMPATIBLE);
    Tls.Builder chacha = with(NODE).cipherSuites(List.of("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305"));
    assertThat(connects(modern, chacha)).isTrue();
    List<String> aes = List.of("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");
    assertFails(old.cipherSuites(aes), chacha, Kind.INCOMPATIBLE, Kind.INCOMPATIBLE);
    assertThatThrownBy(modern.cipherSuites(aes)::load).hasMessageContaining("not a cipher suite");
    assertThatThrownBy(old.cipherSuites(List.of("RC4"))::load).hasMessageContaining("unknown");
    assertThatThrownBy(old.versions(TlsVersion.TLS_1_3, TlsVersion.TLS_1_2)::load)
        .hasMessageContaining("above the maximum");
  }

  @Test
  void bothSidesReportAClearTextPeer() throws IOException {
    Tls tls = with(NODE).load();
    SSLEngine dialler = tls.clientEngine("localhost", 1);
    dialler.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(1 << 15));
    for (SSLEngine engine : List.of(dialler, tls.serverEngine(ClientAuth.NONE))) {
      ByteBuffer text = US_ASCII.encode("HTTP/1.1 400 Bad\r\n");
      assertThatThrownBy(() -> engine.unwrap(text, ByteBuffer.allocate(1 << 15)))
          .extracting(tls::explainAsServer)
          .isEqualTo(Tls.CLEAR_TEXT_RECEIVED);
    }
  }

  @Test
  void aConnectionThatClosesWithoutAnAlertGetsTheLikelyCause() throws IOException {
    IOException reset = new IOException("Connection reset");
    Tls tls = with(NODE).load();
    assertThat(tls.explainAsClient(reset).message()).contains("clear text");
    assertThat(tls.explainAsServer(reset).message()).contains("unknown CA or wrong host");
    assertThat(with(CA.issue(client("c").expired())).load().explainAsClient(reset).message())
        .contains("expired at");
  }

  @Test
  void theSelfCheckNamesEveryProblem() throws IOException {
    assertThat(with(NODE).load().checkAsPeer(List.of("localhost", "::1"))).isEmpty();
    Tls tls = with(FOREIGN.issue(server("s", "a"))).allowedNames(List.of("n1")).load();
    assertThat(tls.checkAsServer(List.of("a"))).isEmpty();
    assertThat(tls.checkAsPeer(List.of("b")))
        .extracting(TlsProblem::kind)
        .containsExactlyInAnyOrder(
            Kind.WRONG_HOST, Kind.UNKNOWN_CA, Kind.NAME_NOT_ALLOWED, Kind.MISSING_USAGE);
    assertThat(with(NODE).clock(() -> Instant.EPOCH).load().checkAsClient())
        .extracting(TlsProblem::kind)
        .containsExactly(Kind.NOT_YET_VALID);
  }

  @Test
  void aNameCannotForgeALogLine() throws IOException {
    Tls server = with(NODE).load();
    Handshake handshake = Handshake.mutual(with(FOREIGN.issue(client("a\nb"))).load(), server);
    assertThat(server.explainAsServer(handshake.server.failure()).message()).contains("'a?b'");
  }

  /** Returns a certificate that trusts itself, and whose only key usage is keyEncipherment. */
  private static Tls.Builder forEncryptionOnly(String subject) throws Exception {
    KeyPair keys = Signing.newKeys();
    byte[] der =
        new JcaX509v3CertificateBuilder(
                name("CN=a"),
                BigInteger.ONE,
                Date.from(Instant.EPOCH),
                Date.from(Instant.now().plus(Duration.ofDays(1))),
                name(subject),
                keys.getPublic())
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyEncipherment))
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.dNSName, "localhost")))
            .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
            .getEncoded();
    Path certificate =
        Files.writeString(
            file(),
            "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END CERTIFICATE-----\n");
    return Tls.builder()
        .trust(certificate)
        .identity(certificate, PemWriter.writeKey(file(), keys.getPrivate()));
  }

  private static X500Name name(String text) {
    return X500Name.getInstance(new X500Principal(text).getEncoded());
  }

  @ParameterizedTest
  @EnumSource
  void ignoresTheKeyUsageOfALeaf(TlsVersion version) throws Exception {
    Tls.Builder tls = forEncryptionOnly("CN=a").versions(version, version);
    assertThat(connects(tls, tls)).isTrue();
    assertThat(connects(tls, forEncryptionOnly("CN=a"))).isFalse();
  }

  @Test
  void explainsAnEmptySubject() throws Exception {
    assertThatThrownBy(forEncryptionOnly("")::load).hasMessageContaining("has an empty subject");
  }
}
