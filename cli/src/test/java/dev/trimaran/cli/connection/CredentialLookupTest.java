package dev.trimaran.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.ClientTls;
import dev.trimaran.client.config.Credentials;
import dev.trimaran.client.config.Endpoints;
import dev.trimaran.client.config.Service;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.discovery.Clusters;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.LocalCredentials;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

class CredentialLookupTest {

  private final TlsOptions tls = new TlsOptions();
  private final Map<String, String> environment = new HashMap<>();
  private Login login = Login.of(null, null);

  @TempDir private Path directory = Path.of("");

  private CredentialLookup lookup(Service service) {
    return new CredentialLookup(service, tls, login, environment);
  }

  private Credentials forUrl(Service service, String url) {
    return lookup(service).forEndpoints(Endpoints.parse(service, url), directory);
  }

  private static Credentials trusting(String file) {
    return Credentials.NONE.withTrusted(Path.of(file));
  }

  private LocalCredentials secureCluster() throws IOException {
    Files.writeString(
        directory.resolve("cluster.properties"), "nodes=1\nport-base=1\nsecure=true\n");
    LocalCredentials local = LocalCredentials.in(directory).orElseThrow();
    for (LocalCredentials.Password password : LocalCredentials.Password.values()) {
      Files.createDirectories(local.file(password).getParent());
      Files.writeString(local.file(password), "local-" + password + "\n");
    }
    CertificateAuthority.create("test CA")
        .issue(CertificateRequest.client("root"))
        .write(Files.createDirectories(local.certificate().getParent()), "root");
    return local;
  }

  @Test
  void theVariablesSupplyFilesButDoNotEnableTls() {
    environment.put("TRIMARAN_CLIENT_TLS_CA", "ca");
    environment.put("TRIMARAN_CLIENT_TLS_CERT", "crt");
    environment.put("TRIMARAN_CLIENT_TLS_KEY", "key");
    assertThat(forUrl(Service.KV, "a:1")).isEqualTo(Credentials.NONE);
    assertThat(forUrl(Service.CACHE, "rediss://a"))
        .isEqualTo(trusting("ca").withCertificate(Path.of("crt"), Path.of("key")));
  }

  @Test
  void theEventStoresVariableEnablesTlsForThatSystemOnly() {
    environment.put("TRIMARAN_EVENTS_TLS_CA", "ca");
    assertThat(forUrl(Service.EVENTS, "a:1")).isEqualTo(trusting("ca"));
    assertThat(forUrl(Service.EVENTS, "esdb://a?tls=false")).isEqualTo(Credentials.NONE);
    assertThat(forUrl(Service.KV, "a:1")).isEqualTo(Credentials.NONE);
  }

  @Test
  void aTlsOptionOverridesAClearTextUrl() {
    tls.certificate = Path.of("crt");
    assertThatThrownBy(() -> forUrl(Service.KV, "a:1")).hasMessageContaining("given together");
    tls.key = Path.of("key");
    assertThat(forUrl(Service.KV, "http://a").usesTls()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(Service.class)
  void aPasswordComesFromTheFileOrFromTheSystemsOwnVariable(Service service) throws IOException {
    for (Service other : Service.values()) {
      environment.put(other.passwordVariable(), other == service ? "" : "foreign");
    }
    login = Login.of("ann", null);
    assertThatThrownBy(() -> forUrl(service, "a:1")).hasMessageContaining("ann needs a password");
    environment.put(service.passwordVariable(), "hush");
    assertThat(forUrl(service, "a:1")).isEqualTo(Credentials.NONE.withLogin("ann", "hush"));
    assertThat(forUrl(service, "a:1").toString()).doesNotContain("hush");
    login = Login.of("ann", Files.writeString(directory.resolve("file"), "\uFEFF\rp w\r\nmore\n"));
    assertThat(forUrl(service, "a:1").password()).isEqualTo("p w");
  }

  @Test
  void aPasswordFileNeedsAUserAndAPassword() throws IOException {
    login = Login.of(null, Files.writeString(directory.resolve("file"), "\n"));
    assertThatThrownBy(() -> forUrl(Service.KV, "a:1")).hasMessageContaining("needs a user name");
    assertThatThrownBy(() -> forUrl(Service.CACHE, "a:1"))
        .isInstanceOf(TrimaranException.class)
        .hasMessageContaining("is blank");
  }

  @Test
  void aSecureLocalClusterNeedsNoOptions() throws IOException {
    LocalCredentials local = secureCluster();
    environment.put("TRIMARAN_CLIENT_TLS_CERT", "of another cluster");
    assertThat(lookup(Service.EVENTS).forCluster(directory))
        .extracting(
            found -> found.tls().flatMap(ClientTls::authorities),
            Credentials::user,
            Credentials::password)
        .containsExactly(Optional.of(local.authority()), "admin", "local-EVENTS");
    assertThat(lookup(Service.CACHE).forCluster(directory).password()).isEqualTo("local-CACHE");
    assertThat(lookup(Service.KV).forCluster(directory).identity())
        .contains(new ClientTls.Identity(local.certificate(), local.key()));
    login = Login.of("ann", null);
    assertThatThrownBy(() -> lookup(Service.EVENTS).forCluster(directory))
        .hasMessageContaining("ann needs a password");
  }

  @ParameterizedTest
  @EnumSource(Service.class)
  void localCredentialsAreNotSentToOtherServers(Service service) throws IOException {
    secureCluster();
    assertThat(forUrl(service, "elsewhere:1")).isEqualTo(Credentials.NONE);
    // The cluster is not running, so another program may be using its port.
    assertThat(forUrl(service, new ClusterDirectory(directory).endpoints(Service.KV).getFirst()))
        .isEqualTo(Credentials.NONE);
  }

  @Test
  void theCredentialsFileRanksBetweenTheOptionsAndTheEnvironment() throws IOException {
    tls.credentialsFile =
        Files.writeString(directory.resolve("file"), "tls=true\nkv-user=ann\nkv-password=saved");
    environment.put(Service.KV.passwordVariable(), "variable");
    assertThat(forUrl(Service.KV, "http://a"))
        .isEqualTo(Credentials.NONE.withTls(ClientTls.DEFAULT).withLogin("ann", "saved"));
    tls.authority = Path.of("ca");
    login = Login.of("bob", null);
    assertThat(forUrl(Service.KV, "a:1")).isEqualTo(trusting("ca").withLogin("bob", "variable"));
  }

  @Test
  void theLibraryFindsTheSameCredentialsInAClusterDirectory() throws IOException {
    secureCluster();
    assertThat(Clusters.inDirectory(directory, Duration.ofSeconds(1)).service(Service.KV))
        .map(ServiceConfig::credentials)
        .contains(lookup(Service.KV).forCluster(directory));
  }

  @Test
  void anAuthenticationErrorCitesASuspiciousLineInTheCredentialsFile() throws IOException {
    Path file =
        Files.writeString(directory.resolve("prod.conf"), "cache-password = a ; production");
    CommandLine command = new CommandLine(tls);
    command.parseArgs("--credentials=" + file);
    TrimaranException denied = TrimaranException.denied("DENIED", "WRONGPASS", "");
    assertThat(forUrl(Service.CACHE, "a:1").password()).isEqualTo("a ; production");
    TrimaranException explained = TlsOptions.explain(denied, command.getCommandSpec());
    assertThat(explained).hasMessageContainingAll("WRONGPASS", "line 1 of " + file);
    assertThat(explained.is(TrimaranException.Rejected.Reason.INVALID_INPUT)).isTrue();
  }
}
