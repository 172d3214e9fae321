package dev.trimaran.pki;

import static dev.trimaran.pki.CertificateRequest.client;
import static dev.trimaran.pki.CertificateRequest.server;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.base.tls.TlsProblem.Kind;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks the certificates of a directory by connecting with them. */
class CertificateDirectoryTest {

  private static final Duration YEAR = Duration.ofDays(365);

  @TempDir Path path;
  private CertificateDirectory directory;

  @BeforeEach
  void issue() throws IOException {
    directory = new CertificateDirectory(path);
    directory.init(YEAR);
    directory.issueNode("n1", List.of("n1.example.com"), YEAR.multipliedBy(2), false);
    directory.issueClient("alice", YEAR, false);
  }

  private Tls load(String name) throws IOException {
    return directory
        .credential(name)
        .tls()
        .trust(directory.authority())
        .revocations(directory.revocations())
        .load();
  }

  @Test
  void aClientCannotActAsAPeer() throws IOException {
    Tls peer = directory.peerCredential("n1").tls().trust(directory.peerAuthority()).load();
    assertThat(peer.checkAsPeer(List.of("n1.example.com", "127.0.0.1"))).isEmpty();
    Tls client = directory.credential("alice").tls().trust(directory.peerAuthority()).load();
    assertThat(peer.explainAsServer(Handshake.mutual(client, peer).server.failure()).kind())
        .isEqualTo(Kind.UNKNOWN_CA);
    assertThat(peer.expiry()).contains(peer.authorities().getFirst().getNotAfter().toInstant());
  }

  @Test
  void revokingANameCoversReplacedCertificatesAndKeepsEarlierRevocations() throws IOException {
    Tls old = load("alice");
    directory.startRotation(YEAR);
    directory.renew("alice", YEAR);
    assertThat(directory.revoke("alice")).hasSize(2);
    directory.issueClient("bob", YEAR, false);
    assertThat(directory.revoke("bob")).hasSize(1);
    Tls server = load("n1");
    for (Tls client : List.of(old, load("alice"), load("bob"))) {
      assertThat(server.explainAsServer(Handshake.mutual(client, server).server.failure()).kind())
          .isEqualTo(Kind.REVOKED);
    }
    assertThat(directory.names()).containsExactly("n1");
  }

  @Test
  void everyStepOfARotationWorksWithThePreviousStep() throws IOException {
    Tls original = load("n1");
    directory.startRotation(YEAR);
    Tls bothCas = load("n1");
    directory.renew("n1", YEAR);
    Tls renewed = load("n1");
    directory.finishRotation();
    Tls finished = load("n1");
    List<Tls> steps = List.of(original, bothCas, renewed, finished);
    for (int i = 1; i < steps.size(); i++) {
      assertThat(Handshake.mutual(steps.get(i - 1), steps.get(i)).succeeded()).isTrue();
    }
    assertThat(Handshake.mutual(bothCas, finished).succeeded()).isFalse();
    assertThat(finished.checkAsPeer(List.of("n1.example.com"))).isEmpty();
    assertThat(path.resolve("previous")).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void keysArePrivate() throws IOException {
    for (String name : List.of("ca", "peer-ca", "n1", "n1-peer", "alice")) {
      assertThat(Files.getPosixFilePermissions(path.resolve(name + ".key")))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void keysAreNeverOverwrittenSilently() throws IOException {
    assertThatThrownBy(() -> directory.init(YEAR)).isInstanceOf(FileAlreadyExistsException.class);
    assertThatThrownBy(() -> directory.issueNode("alice", List.of(), YEAR, false))
        .isInstanceOf(FileAlreadyExistsException.class);
    for (String name : List.of("ca", "Peer-CA", "n1-peer", "n1", "../x", "", "x".repeat(65))) {
      assertThatThrownBy(() -> directory.issueClient(name, YEAR, true), name)
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
