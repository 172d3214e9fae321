package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.ProcessCluster.Port;
import dev.trimaran.client.local.LocalCredentials.Password;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A secure local cluster stays secure and usable while its nodes are restarted and replaced. */
@Tag("slow")
@Timeout(600)
class SecureLifecycleIT {

  @TempDir private Path temporary;
  @AutoClose private ProcessCluster cluster;

  @BeforeEach
  void prepare() throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private void write() {
    cluster.run("kv put hello world");
    cluster.run("cache set greeting hi");
    cluster.run("stream append order-1 OrderPlaced {}");
  }

  private static void assertSecureAndComplete(ProcessCluster cluster) throws Exception {
    assertThat(cluster.run("kv get hello")).contains("world");
    assertThat(cluster.run("cache get greeting")).contains("hi");
    assertThat(cluster.run("stream read order-1")).contains("OrderPlaced");
    for (Port port : new Port[] {Port.CLIENT, Port.EVENTS, Port.CACHE, Port.PEER}) {
      assertThat(PortProbe.of(cluster, port).rejection(null)).contains("alert");
    }
    assertThat(cluster.curl(Port.EVENTS, "/stats", cluster.tlsOptions("n1") + " -u ops:changeit"))
        .endsWith(" 401");
    assertThat(
            cluster.curl(
                Port.CLIENT,
                "/v3/kv/range",
                cluster.tlsOptions("n1") + " -d '{\"key\": \"eA==\"}'"))
        .endsWith(" 403");
  }

  @Test
  void aClearTextClusterIsSecuredAndThenGrowsAndSurvivesFaults() throws Exception {
    cluster.create("up --nodes 1 -- --cache-append-fsync always");
    write();
    cluster.attempt("up --secure").assertFails(4, "already running without --secure");
    cluster.run("down");
    assertThat(cluster.attempt("up -- --mistyped 1").err()).contains("flags were not saved");

    assertThat(cluster.up(" --secure --chaos").err()).isEmpty();
    assertSecureAndComplete(cluster);

    cluster.up(" --nodes 3");
    assertThat(cluster.run("fault cut leader --for 60")).isNotEmpty();
    cluster.run("fault heal");
    cluster.run("member replace n2 --timeout 120");
    cluster.run("fault restart n3");
    cluster.up("");
    assertSecureAndComplete(cluster);
    assertThat(cluster.run("member list")).contains("n1", "n3", "n4");
    assertThat(cluster.processIds())
        .allSatisfy(pid ->
            assertThat(Path.of("/proc/" + pid + "/cmdline"))
                .content()
                .contains("--cache-append-fsync=always"));
  }

  @Test
  void upRenewsExpiredCertificatesAndKeepsTheData() throws Exception {
    cluster.create("up --secure --nodes 1");
    write();
    cluster.run("down");
    Path certs = cluster.directory.resolve("certs");
    var authority = CertificateAuthority.read(certs.resolve("ca.crt"), certs.resolve("ca.key"));
    authority.issue(CertificateRequest.client("root").expired()).write(certs, "root");
    authority.issue(CertificateRequest.node("n1", "127.0.0.1").expired()).write(certs, "n1");

    assertThat(cluster.attempt("kv get hello").err()).contains("expired at", "trimaran up --dir");
    assertThat(cluster.up("").err()).contains("renewed the certificates of root, n1");
    assertSecureAndComplete(cluster);
  }

  @Test
  void aBackupIsRestoredWithOrWithoutTheOriginalCredentials() throws Exception {
    Path backup = temporary.resolve("backup");
    cluster.create("up --secure --nodes 1");
    write();
    cluster.run("backup --cache --to " + backup);
    cluster.run("down");

    try (var copy = new ProcessCluster(temporary.resolve("copy"))) {
      copy.create("restore " + backup + " --credentials-from " + cluster.directory);
      assertThat(copy.up(" --nodes 2").err()).isEmpty();
      assertSecureAndComplete(copy);
    }
    try (var bare = new ProcessCluster(temporary.resolve("bare"))) {
      bare.create("restore " + backup);
      assertThat(bare.up("").out()).contains("\"leader\"");
      assertThat(bare.attempt("kv get hello").exit()).as("the users are restored").isEqualTo(6);
      bare.run("down");
      assertThat(bare.up(" --secure").err())
          .contains("admin has another password", "root keeps the password that it had");
      Files.copy(
          cluster.files().file(Password.EVENTS),
          bare.files().file(Password.EVENTS),
          StandardCopyOption.REPLACE_EXISTING);
      assertSecureAndComplete(bare);
    }
  }
}
