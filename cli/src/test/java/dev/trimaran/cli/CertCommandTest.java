package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code trimaran cert} in this process. */
@Tag("slow")
class CertCommandTest {

  @TempDir Path directory;

  private Invocation cert(String words) {
    return Invocation.of("cert " + words + " --dir " + directory);
  }

  private String succeeds(String words) {
    return cert(words).success();
  }

  @Test
  void certificatesAreIssuedRevokedAndMovedToNewCas() {
    succeeds("init");
    assertThat(succeeds("node n1 a.example.com,10.0.0.1 b.example.com"))
        .contains("a.example.com, b.example.com, localhost, 10.0.0.1", "--peer-tls-crl");
    succeeds("client alice");
    succeeds("revoke alice");
    succeeds("rotate-ca");
    assertThat(succeeds("show")).containsPattern("alice +revoked").containsPattern("n1 +old-ca");
    cert("rotate-ca").assertFails(4, "is not finished");
    cert("rotate-ca --finish").assertFails(4, "n1-peer.crt");
    assertThat(succeeds("renew --all")).contains("renewed n1").doesNotContain("alice");
    succeeds("rotate-ca --finish");
    assertThat(succeeds("renew --all")).as("a revoked name stays out").doesNotContain("alice");
    assertThat(succeeds("show -o json " + directory.resolve("n1.crt")))
        .contains("\"valid\"", "b.example.com", "clientAuth");
  }

  @Test
  void rejectsInvalidCertCommandsWithAnExplanation() {
    cert("client alice").assertFails(4, "trimaran cert init");
    succeeds("init");
    cert("init").assertFails(4, "already exists");
    succeeds("client alice");
    cert("client alice").assertFails(4, "--force");
    succeeds("client alice --force");
    for (String host : List.of("n1:2379", "https://n1", "10.0.0.256", "a.*.b")) {
      cert("node n1 " + host).assertFails(2, "is not a host name or IP address");
    }
    cert("client bob --days 0").assertFails(2, "between 1 and 36500");
    cert("revoke bob").assertFails(4, "no certificate with the name 'bob'");
    cert("revoke --serial xyz").assertFails(2, "hexadecimal");
    cert("renew").assertFails(2, "--all");
    cert("renew bob").assertFails(4, "no certificate named 'bob'");
    cert("rotate-ca --finish").assertFails(4, "no old CA");
  }
}
