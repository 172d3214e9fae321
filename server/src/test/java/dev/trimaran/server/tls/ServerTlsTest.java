package dev.trimaran.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.ClientAuth;
import dev.trimaran.base.tls.ListenerTls;
import dev.trimaran.base.tls.Tls;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.server.config.ConfigReader;
import dev.trimaran.server.config.Dialect;
import dev.trimaran.server.config.HostPort;
import dev.trimaran.server.config.ResolvedSettings;
import dev.trimaran.server.config.ServerConfig;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Loading, checking and reloading a server's certificates. No port is opened. */
class ServerTlsTest {

  private static final CertificateAuthority CA = CertificateAuthority.create("test CA");
  private static final CertificateRequest NODE = CertificateRequest.node("n1", "127.0.0.1");

  /** In a command line, {@code @} stands for the test's directory. */
  private static final String CLIENTS = "--tls-cert=@/own.crt --tls-key=@/own.key";

  private static final String PEERS =
      "--peer-tls-cert=@/own.crt --peer-tls-key=@/own.key --peer-tls-ca=@/ca.crt";

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void writeFiles() throws IOException {
    CA.writeCertificate(directory.resolve("ca.crt"));
    install(NODE);
  }

  private Credential install(CertificateRequest request) throws IOException {
    Credential credential = CA.issue(request);
    credential.write(directory, "own");
    return credential;
  }

  private ServerConfig config(String line) {
    List<String> flags =
        List.of((line + " --data-dir=@/data").split(" ")).stream()
            .map(flag -> flag.replace("@", directory.toString()))
            .toList();
    return ConfigReader.read(ResolvedSettings.of(Dialect.TRIMARAN, flags, Map.of()));
  }

  private ServerTls load(String line) throws IOException {
    return ServerTls.load(config(line));
  }

  private static X509Certificate clientCertificate(ServerTls tls) {
    return tls.client(new HostPort("h", 1)).orElseThrow().tls().certificates().getFirst();
  }

  /** Returns each sample under its name and the value of its only label. */
  private static Map<String, Double> metrics(ServerTls tls) {
    Map<String, Double> samples = new HashMap<>();
    for (MetricSnapshot metric : tls.metrics()) {
      String name = metric.getMetadata().getName().replace("trimaran_tls_", "");
      for (var point : metric.getDataPoints()) {
        samples.put(
            name + " " + point.getLabels().getValue(0),
            point instanceof GaugeDataPointSnapshot gauge
                ? gauge.getValue()
                : ((CounterDataPointSnapshot) point).getValue());
      }
    }
    return samples;
  }

  @Test
  void allPortsShareOneLoadedSetAndTheSchemeSelectsTheProtocol() throws IOException {
    ServerConfig config = config(CLIENTS + " --tls-ca=@/ca.crt --roles=kv,events,cache");
    ServerTls tls = ServerTls.load(config);
    HostPort address = new HostPort("h", 1);
    ListenerTls strict = tls.client(address).orElseThrow();
    assertThat(strict.clientAuth()).isEqualTo(ClientAuth.REQUIRED);
    assertThat(strict.acceptsClearText()).isFalse();
    assertThat(tls.client(address.with(HostPort.Scheme.HTTP))).isEmpty();
    assertThat(tls.client(address.with(HostPort.Scheme.BOTH)).orElseThrow().acceptsClearText())
        .isTrue();
    assertThat(List.of(tls.events(), tls.cache(), tls.metrics(address)))
        .allMatch(port -> port.orElseThrow().tls().equals(strict.tls()));
    assertThat(tls.peers()).isEmpty();
    assertThat(tls.warnings()).isEmpty();
  }

  @Test
  void reportsTheExpiryOfEachCertificateUntilItIsReplaced() throws IOException {
    Instant later = Instant.now().plus(Duration.ofDays(3));
    install(NODE.validFor(Duration.ofDays(2)));
    ServerTls tls = load(CLIENTS + " " + PEERS);
    assertThat(tls.expiryProblem(Instant.now())).isEmpty();
    assertThat(tls.expiryProblem(later))
        .contains("the client certificate expired", "the peer certificate expired");

    install(NODE);
    tls.reload(later);
    assertThat(tls.expiryProblem(later)).isEmpty();
  }

  @Test
  void anExpiredCaCountsOnlyIfConnectionsDependOnIt() throws IOException {
    Instant now = Instant.now();
    Instant later = now.plus(Duration.ofDays(3));
    var old =
        CertificateAuthority.create("test CA", now.minusSeconds(60), now.plus(Duration.ofDays(2)));
    String oldPem = Files.readString(old.writeCertificate(directory.resolve("old.crt")));
    Path bundle = directory.resolve("ca.crt");
    Files.writeString(bundle, oldPem + Files.readString(bundle));

    assertThat(load(PEERS).expiryProblem(later)).isEmpty();
    assertThat(load(CLIENTS + " --tls-ca=@/old.crt").expiryProblem(later))
        .startsWith("the client CA certificate");
    old.issue(NODE).write(directory, "own");
    assertThat(load(PEERS).expiryProblem(later)).startsWith("the peer CA certificate");
  }

  @Test
  void aServerWithoutTlsHasNoTlsMetrics() throws IOException {
    assertThat(metrics(load("--roles=kv,events,cache"))).isEmpty();
  }

  @Test
  void anUnusableCertificatePreventsStartup() throws IOException {
    install(NODE.expired());
    assertThatThrownBy(() -> load(CLIENTS)).hasMessageContainingAll("own.crt", "expired at");
    install(CertificateRequest.server("n1", "127.0.0.1"));
    assertThatThrownBy(() -> load(PEERS)).hasMessageContainingAll("peer TLS", "clientAuth");
    CertificateAuthority.create("other").issue(NODE).write(directory, "own");
    assertThatThrownBy(() -> load(PEERS)).hasMessageContaining("unknown CA");
    CA.writeRevocationList(directory.resolve("crl"), install(NODE).certificate());
    assertThatThrownBy(() -> load(PEERS + " --peer-tls-crl=@/crl")).hasMessageContaining("revoked");
    CA.issue(NODE).write(directory.resolve("other.crt"), directory.resolve("own.key"));
    assertThatThrownBy(() -> load(CLIENTS)).hasMessageContainingAll("client TLS", "own.key");
  }

  @Test
  void aWrongPeerHostStopsOnlyTheFirstStartOfANodeWithPeers() throws IOException {
    install(CertificateRequest.node("n1", "elsewhere"));
    String cluster = PEERS + " --name=a --initial-cluster=a=127.0.0.1:1,b=127.0.0.1:2";
    assertThatThrownBy(() -> load(cluster)).hasMessageContainingAll("wrong host", "127.0.0.1");
    assertThat(load(PEERS).warnings()).singleElement().asString().contains("wrong host");
    assertThat(load(CLIENTS).warnings()).singleElement().asString().contains("wrong host");
    Files.createFile(Files.createDirectories(directory.resolve("data/member")).resolve("cluster"));
    assertThat(load(cluster).warnings()).singleElement().asString().contains("wrong host");
  }

  @Test
  void anExpiredRoleSpecificCertificateDoesNotPreventStartup() throws IOException {
    install(NODE.expired());
    ServerTls tls = load("--roles=events --events-tls-cert=@/own.crt --events-tls-key=@/own.key");
    assertThat(tls.events()).isPresent();
    assertThat(tls.warnings()).singleElement().asString().contains("events TLS", "expired");
  }

  @Test
  void oneCaForClientsAndPeersCausesAWarningUnlessNamesAreGiven() throws IOException {
    Files.copy(directory.resolve("ca.crt"), directory.resolve("copy.crt"));
    CertificateAuthority.create("clients").writeCertificate(directory.resolve("clients.crt"));
    String both = CLIENTS + " " + PEERS;
    assertThat(load(both + " --tls-ca=@/copy.crt").warnings())
        .singleElement()
        .asString()
        .contains("can act as a node");
    assertThat(load(both + " --tls-ca=@/copy.crt --peer-tls-names=n1").warnings()).isEmpty();
    assertThat(load(both + " --tls-ca=@/clients.crt").warnings()).isEmpty();
  }

  @Test
  void anyClientCaThatPeersTrustCausesTheWarning() throws IOException {
    Path other = CertificateAuthority.create("other").writeCertificate(directory.resolve("b.crt"));
    Files.writeString(
        directory.resolve("bundle.crt"),
        Files.readString(other) + Files.readString(directory.resolve("ca.crt")));
    CA.intermediate("clients").writeCertificate(directory.resolve("below.crt"));
    String cache = "--roles=kv,cache --cache-tls-cert=@/own.crt --cache-tls-key=@/own.key";
    for (String clients :
        List.of(
            CLIENTS + " --tls-ca=@/bundle.crt",
            CLIENTS + " --tls-ca=@/below.crt",
            cache + " --cache-tls-ca=@/ca.crt")) {
      assertThat(load(PEERS + " " + clients).warnings())
          .as(clients)
          .anyMatch(warning -> warning.contains("can act as a node"));
    }
  }

  @Test
  void aReloadReplacesTheCertificateUnlessTheFileIsInvalid() throws IOException {
    ServerTls tls = load(CLIENTS + " --tls-mode=optional");
    Credential renewed = install(NODE.validFor(Duration.ofDays(2)));
    tls.reload(Instant.now());
    assertThat(clientCertificate(tls)).isEqualTo(renewed.certificate());
    Files.writeString(directory.resolve("own.key"), "half");
    tls.reload(Instant.now());
    tls.clearConnections(ServerTls.Port.CLIENT).incrementAndGet();
    assertThat(clientCertificate(tls)).isEqualTo(renewed.certificate());
    assertThat(metrics(tls))
        .containsEntry("reloads client", 1.0)
        .containsEntry("reload_failures client", 1.0)
        .containsEntry("reload_failing client", 1.0)
        .containsEntry("clear_connections client", 1.0);
    assertThat(metrics(tls).get("certificate_expiry_seconds client"))
        .isBetween(86_400.0, 172_800.0);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX permissions")
  void onlyTheOwnerCanReadASelfSignedKey() throws IOException {
    load("--auto-tls");
    assertThat(Files.getPosixFilePermissions(directory.resolve("data/tls/client.key")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void aSelfSignedCertificateIsKeptUntilItsHostsChangeOrItNearsExpiry() throws IOException {
    ServerTls first = load("--auto-tls --peer-auto-tls");
    assertThat(first.warnings()).hasSize(2).allMatch(line -> line.contains("unverified"));
    assertThat(first.peers().map(Tls::verifies)).contains(false);
    assertThat(clientCertificate(load("--auto-tls"))).isEqualTo(clientCertificate(first));
    ServerTls moved = load("--auto-tls --advertise-client=moved:1");
    X509Certificate old = clientCertificate(moved);
    assertThat(old).isNotEqualTo(clientCertificate(first));
    moved.reload(Instant.now().plus(Duration.ofDays(350)));
    X509Certificate renewed =
        Credential.read(
                directory.resolve("data/tls/client.crt"), directory.resolve("data/tls/client.key"))
            .certificate();
    assertThat(renewed.getNotAfter()).isAfter(old.getNotAfter());
  }
}
