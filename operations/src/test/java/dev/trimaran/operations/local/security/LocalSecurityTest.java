package dev.trimaran.operations.local.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.file.PemFile;
import dev.trimaran.base.tls.CertificateNames;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout;
import dev.trimaran.pki.CertificateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LocalSecurityTest {

  private static final Layout LAYOUT = new Layout(1, "127.0.0.1", 2379, 6379, 2113);

  @TempDir private Path temporary;
  private WritableDirectory cluster;
  private LocalSecurity security;
  private LocalCredentials files;
  private CertificateDirectory certificates;

  @BeforeEach
  void secure() throws IOException {
    cluster = new WritableDirectory(temporary.resolve("ann's cluster"));
    cluster.write(LAYOUT, Optional.empty(), true);
    security = new LocalSecurity(cluster);
    assertThat(security.prepare(LAYOUT, true)).isEmpty();
    files = cluster.credentials().orElseThrow();
    certificates = new CertificateDirectory(files.certificates());
  }

  @Test
  void theDirectoryStaysSecureAndOlderReleasesRejectIt() throws IOException {
    cluster.write(cluster.requireLayout());

    assertThat(cluster.credentials(Service.CACHE).password()).hasSize(64);
    assertThat(cluster.path().resolve("cluster.properties")).content().contains("format=3");
  }

  @Test
  void neitherFlagsNorExamplesContainAPassword() {
    List<String> passwords = Stream.of(Password.values()).map(files::read).toList();
    List<String> examples = new ClientExamples(files, LAYOUT).lines();

    assertThat(passwords).doesNotHaveDuplicates();
    assertThat(security.flags(LAYOUT.member(1)) + " " + examples).doesNotContain(passwords);
    assertThat(examples.getLast())
        .contains("ann'\\''s cluster/passwords/events-admin')", "ann%27s%20cluster/certs/ca.crt");
  }

  @Test
  void onlyCertificatesThatExpireSoonAreRenewed() throws IOException {
    String password = files.read(Password.KV);
    assertThat(security.prepare(LAYOUT, false)).isEmpty();

    certificates.issueNode("n1", List.of("db.example"), Duration.ofDays(29), true);

    assertThat(security.prepare(LAYOUT, false)).containsExactly("n1");
    var renewed = PemFile.certificates(certificates.credential("n1").certificate()).getFirst();
    assertThat(CertificateNames.hosts(renewed)).contains("db.example");
    assertThat(files.read(Password.KV)).isEqualTo(password);
  }

  @Test
  void onlyANewNodeGetsAReplacementForARevokedCertificate() throws IOException {
    certificates.revoke("n1");
    assertThat(security.prepare(LAYOUT, true)).containsExactly("n1");

    Files.createDirectories(cluster.data(LAYOUT.member(1)));
    certificates.revoke("n1");
    assertThatThrownBy(() -> security.prepare(LAYOUT, true)).hasMessageContaining("revoked");
  }

  @Test
  void aMissingPasswordIsNotReplacedWhileNodesRun() throws IOException {
    Files.delete(files.file(Password.CACHE));

    assertThatThrownBy(() -> security.prepare(LAYOUT, false)).hasMessageContaining("is missing");
  }

  @Test
  void flagsThatWouldReplaceTheCredentialsAreRejected() {
    LocalSecurity.requireNoReservedFlag(List.of("--tls-min-version", "TLS1.3"));

    assertThatThrownBy(() -> LocalSecurity.requireNoReservedFlag(List.of("--tls-mode=optional")))
        .hasMessageContaining("--tls-mode cannot be used");
  }
}
