package dev.trimaran.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.ClientTls.Identity;
import dev.trimaran.server.config.HostPort.Scheme;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The settings for TLS and authentication. No file is read and no port is opened. */
class SecurityConfigTest {

  private static final Map<String, String> ROOT = Map.of("TRIMARAN_AUTH_ROOT_PASSWORD", "hush");

  /** Splits a command line in which TLS and PEER stand for complete sets of flags. */
  private static ResolvedSettings resolve(Dialect dialect, String line, Map<String, String> env) {
    boolean isEtcd = dialect == Dialect.ETCD;
    String expanded =
        line.replaceAll(
                "\\bTLS\\b(?!\\d)",
                isEtcd ? "--cert-file=c --key-file=k" : "--tls-cert=c --tls-key=k")
            .replace(
                "PEER",
                isEtcd
                    ? "--peer-cert-file=p --peer-key-file=q --peer-trusted-ca-file=n"
                    : "--peer-tls-cert=p --peer-tls-key=q --peer-tls-ca=n");
    return ResolvedSettings.of(dialect, List.of(expanded.split(" ")), env);
  }

  private static ServerConfig read(String line) {
    return ConfigReader.read(resolve(Dialect.TRIMARAN, line, Map.of()));
  }

  private static ServerConfig etcd(String line) {
    return ConfigReader.read(resolve(Dialect.ETCD, line, Map.of()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --tls-cert=c|TLS needs both --tls-cert and --tls-key
          --tls-ca=a|--tls-ca is set, but the client ports have no certificate
          --tls-mode=optional|--tls-mode is set, but the client ports have no certificate
          TLS --tls-crl=r|--tls-crl is set, but clients are not asked for a certificate
          TLS --tls-ca=a --tls-client-auth=none --tls-names=x|--tls-names is set, but clients are
          TLS --tls-client-auth=optional|there is no CA to verify it with; set --tls-ca
          TLS --auto-tls|set only one of them
          TLS --tls-min-version=TLS1.1|expected TLS1.2 or TLS1.3
          TLS --tls-min-version=1.3 --tls-max-version=1.2|no client could connect
          TLS --tls-min-version=1.3 --tls-cipher-suites=X|applies only to TLS 1.2
          TLS --cache-listen=http://127.0.0.1:1,127.0.0.1:2|cannot differ in TLS
          --peer-tls-cert=p --peer-tls-key=q|set --peer-tls-ca
          --peer-tls-names=n|the peer port has no certificate
          --peer-auto-tls --peer-tls-ca=n|cannot verify each other
          --listen-client=https://127.0.0.1:1|there is no certificate for it
          --listen-metrics=https://127.0.0.1:1|there is no certificate for it
          --events-listen=https://127.0.0.1:1|there is no certificate for it
          --cache-listen=https://127.0.0.1:1|there is no certificate for it
          --dashboard-listen=https://127.0.0.1:1|there is no certificate for it
          TLS --listen-peer=https://127.0.0.1:1|this node has no peer certificate
          --name=a --join=https://127.0.0.1:1|this node has no peer certificate
          PEER --listen-peer=http://127.0.0.1:1|write https://127.0.0.1:1
          --listen-client=ftp://127.0.0.1:1|expected host:port, http://host:port or https://
          --listen-client=unix://x:1|Unix sockets are not supported
          --auth-root-password=hush|would be visible to every user of this machine
          --bcrypt-cost=3|expected a number from 4 to 31
          --auth-token-ttl=0|expected a number from 1
          --etcd-version=3.4|expected three numbers
          """)
  void aSettingThatCouldHaveNoEffectIsRejected(String line, String message) {
    assertThatThrownBy(() -> read(line))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining(message)
        .hasMessageNotContaining("hush");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --listen-peer=:1 TLS --tls-ca=a|--listen-peer
          --listen-peer=:1 PEER --peer-tls-mode=optional|--listen-peer
          --listen-peer=:1 --peer-auto-tls|--listen-peer
          --listen-client=:1 TLS|--listen-client
          --listen-client=:1 TLS --tls-ca=a --tls-client-auth=optional|--listen-client
          --listen-client=:1 TLS --tls-ca=a --tls-mode=optional|--listen-client
          --listen-client=http://:1 TLS --tls-ca=a|--listen-client
          --listen-client=http://:1,https://:1 TLS --tls-ca=a|--listen-client
          --listen-metrics=http://:1|--listen-metrics
          --listen-metrics=:1 TLS --tls-mode=optional|--listen-metrics
          --events-listen=:1 TLS --tls-mode=optional --events-authentication=on|--events-listen
          --events-listen=http://:1 TLS --events-authentication=on|--events-listen
          --cache-listen=:1 TLS --tls-ca=a --tls-mode=optional|--cache-listen
          --cache-listen=http://:1 TLS --tls-ca=a|--cache-listen
          """)
  void anUnprotectedPortNeedsInsecureBind(String line, String flag) {
    assertThatThrownBy(() -> read(line))
        .hasMessageStartingWith(flag + " is 0.0.0.0:1, which other machines can reach");
    assertThat(read(line + " --insecure-bind")).isNotNull();
  }

  @Test
  void aFullySecuredNodeNeedsNoInsecureBind() {
    ServerConfig config =
        read(
            "TLS --tls-ca=a PEER --roles=kv,events,cache --listen-peer=:1 --listen-client=:2"
                + " --events-listen=:3 --cache-listen=:4 --listen-metrics=http://:5"
                + " --dashboard-listen=:6");
    assertThat(config.events().authentication()).isTrue();
    assertThat(config.security().warnings()).isEmpty();
  }

  @Test
  void aRootPasswordProtectsOnlyAKeyValueStoreWithTls() {
    ResolvedSettings secured = resolve(Dialect.TRIMARAN, "TLS --listen-client=:1", ROOT);
    ServerConfig config = ConfigReader.read(secured);
    assertThat(config.security().auth().rootPassword()).contains(new ServerConfig.Secret("hush"));
    assertThat(config + secured.describe()).doesNotContain("hush");
    for (String line : List.of("--listen-client=:1", "TLS --listen-client=:1 --roles=events")) {
      assertThatThrownBy(() -> ConfigReader.read(resolve(Dialect.TRIMARAN, line, ROOT)))
          .hasMessageContaining("other machines can reach");
    }
    Map<String, String> tooLong = Map.of("TRIMARAN_AUTH_ROOT_PASSWORD", "x".repeat(73));
    assertThatThrownBy(() -> ConfigReader.read(resolve(Dialect.TRIMARAN, "TLS", tooLong)))
        .hasMessageContaining("more than 72 bytes");
  }

  @Test
  void optionalTlsDoesNotEnableTheEventStoresAuthentication() {
    assertThat(read("TLS").events().authentication()).isTrue();
    assertThat(read("TLS --tls-mode=optional").events().authentication()).isFalse();
  }

  @Test
  void cacheAndEventStoreTlsSettingsFullyReplaceTheGeneralSettings() {
    SecurityConfig security =
        read("TLS --tls-ca=a --tls-crl=r --tls-mode=optional --cache-tls-cert=x --cache-tls-key=y"
                + " --events-tls-cert=x --events-tls-key=y --events-listen=http://127.0.0.1:1")
            .security();
    assertThat(security.cache()).isEqualTo(security.events());
    TlsConfig own = security.events().orElseThrow();
    assertThat(own.identity()).contains(new Identity(Path.of("x"), Path.of("y")));
    assertThat(own.authorities()).isEmpty();
    assertThat(own.revocations()).isEmpty();
    assertThat(own.isOptional()).isFalse();
  }

  @Test
  void advertisedUrlsFollowTheListenerWithTheSamePort() {
    assertThat(read("TLS --listen-client=127.0.0.1:1,http://127.0.0.1:2").client().advertisedUrls())
        .containsExactly("https://127.0.0.1:1", "http://127.0.0.1:2");
    assertThat(read("TLS --advertise-client=h:9,http://h:8").client().advertisedUrls())
        .containsExactly("https://h:9", "http://h:8");
    assertThat(read("TLS --tls-mode=optional").client().advertisedUrls())
        .containsExactly("http://127.0.0.1:2379");
  }

  @Test
  void oneAddressWithBothSchemesIsOneListenerAndTwoUrls() {
    ServerConfig.Client client =
        etcd("TLS --listen-client-urls=http://localhost:1,https://localhost:1").client();
    assertThat(client.listen()).extracting(HostPort::scheme).containsExactly(Scheme.BOTH);
    assertThat(client.advertisedUrls())
        .containsExactly("http://localhost:1", "https://localhost:1");
  }

  @Test
  void switchingPeerUrlsToHttpsDoesNotChangeMemberIdentities() {
    ServerConfig clear = read("--name=a --initial-cluster=a=http://h:1,b=h:2");
    ServerConfig secure =
        read("--name=a --initial-cluster=a=https://h:1,b=https://h:2 --advertise-peer=h:1 PEER");
    assertThat(secure.cluster().members()).isEqualTo(clear.cluster().members());
    assertThat(secure.selfSpec().peerUrls()).containsExactly("http://h:1");
  }

  @Test
  void etcdsTrustedCaRequiresCertificatesAndOnlyClientCertAuthMakesThemUsers() {
    SecurityConfig alone = etcd("TLS --trusted-ca-file=a").security();
    assertThat(alone.clients().orElseThrow().authenticates()).isTrue();
    assertThat(alone.auth().certificateUsers()).isFalse();
    Map<String, String> variable = Map.of("ETCD_CLIENT_CERT_AUTH", "1");
    ServerConfig both =
        ConfigReader.read(resolve(Dialect.ETCD, "TLS --trusted-ca-file=a", variable));
    assertThat(both.security().auth().certificateUsers()).isTrue();
  }

  @Test
  void inEtcdOnlyAnHttpsUrlEnablesTls() {
    ResolvedSettings settings = resolve(Dialect.ETCD, "TLS PEER", Map.of());
    ServerConfig config = ConfigReader.read(settings);
    assertThat(config.client().advertisedUrls()).containsExactly("http://127.0.0.1:2379");
    assertThat(config.security().peers()).isEmpty();
    assertThat(settings.warnings()).singleElement().asString().contains("--peer-cert-file");
    assertThat(config.security().warnings()).singleElement().asString().contains("--cert-file");
    assertThat(etcd("PEER --peer-tls-mode=optional").security().peers()).isPresent();
  }

  @Test
  void distinguishesEtcdsAllowedCommonNamesFromAllowedHostnames() {
    String peer = "PEER --listen-peer-urls=https://h:1 ";
    assertThat(etcd(peer + "--peer-cert-allowed-cn=a,b").security().peers().orElseThrow().names())
        .containsExactly("CN:a", "CN:b");
    assertThat(
            etcd(peer + "--peer-cert-allowed-hostname=a").security().peers().orElseThrow().names())
        .containsExactly("DNS:a");
  }

  @Test
  void anInvalidBcryptCostSelectsTheDefaultAsInEtcd() {
    ResolvedSettings settings = resolve(Dialect.ETCD, "--bcrypt-cost=0", Map.of());
    assertThat(ConfigReader.read(settings).security().auth().bcryptCost()).isEqualTo(10);
    assertThat(settings.warnings()).singleElement().asString().endsWith("using 10");
  }

  @Test
  void etcdsTokenOptionsSetTheTtl() {
    assertThat(etcd("--auth-token-ttl=7").security().auth().tokenTtl()).hasSeconds(7);
    assertThat(etcd("--auth-token-ttl=0").security().auth().tokenTtl()).hasMinutes(5);
    String jwt = "--auth-token-ttl=7 --auth-token=jwt,pub-key=a,priv-key=b,sign-method=RS256";
    assertThat(etcd(jwt + ",ttl=1s").security().auth().tokenTtl()).hasSeconds(1);
    assertThat(etcd(jwt).security().auth().tokenTtl()).isEqualTo(Duration.ofMinutes(5));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --cert-file=c|TLS needs both --cert-file and --key-file
          --listen-client-urls=https://h:1|set --cert-file and --key-file, or --auto-tls
          TLS --client-cert-auth|--client-cert-auth asks clients for a certificate, but there is no CA
          --client-cert-auth|--client-cert-auth is set, but the client ports have no certificate
          --peer-client-cert-auth|set --peer-trusted-ca-file
          --client-cert-auth=perhaps|expected true or false
          PEER --peer-cert-allowed-cn=a --peer-cert-allowed-hostname=b|set only one of them
          PEER --initial-cluster=default=http://h:1,b=https://h:2|--peer-tls-mode to 'optional'
          --auth-token=jwt,pub-key=a,sign-method=RS256|such tokens are not supported
          --auth-token=jwt,priv-key=a,tll=1s|has the option 'tll'
          --auth-token=other|expected 'simple', or 'jwt'
          """)
  void errorsNameEtcdsFlags(String line, String message) {
    assertThatThrownBy(() -> etcd(line)).hasMessageContaining(message);
  }
}
