package dev.trimaran.spring.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.remote.RemoteConfig;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Server;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The TLS settings of the starter, and of the toolkit that it configures. */
class SecureConnectionTest {

  /** The error of a server without services, which shows that the handshake has succeeded. */
  private static final String ADMITTED = "does not support this call";

  @TempDir private Path directory = Path.of("");

  private static void assertCallFails(EventLog log, String message) {
    assertThatThrownBy(() -> log.truncate("s", 1))
        .isInstanceOf(EventLogException.class)
        .hasMessageContaining(message);
  }

  private static void assertCallFails(RemoteConfig config, String message) {
    try (EventLog log = RemoteEventLog.connect(config)) {
      assertCallFails(log, message);
    }
  }

  private static void assertCallFails(ApplicationContextRunner runner, String message) {
    runner.run(context -> assertCallFails(context.getBean(EventLog.class), message));
  }

  /** The clients wait for an hour, unless they fail fast. */
  @Test
  @Tag("slow")
  void clientCertificatesAndRevocationListsTakeEffect() throws IOException {
    var ca = CertificateAuthority.create("test CA");
    Path authority = ca.writeCertificate(directory.resolve("ca.crt"));
    Credential node = ca.issue(CertificateRequest.server("n1", "127.0.0.1"));
    Path revoked = ca.writeRevocationList(directory.resolve("ca.crl"), node.certificate());
    Credential.Paths app = ca.issue(CertificateRequest.client("app")).write(directory, "app");
    Tls tls = node.write(directory, "n1").tls().trust(authority).load();
    Server server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress("127.0.0.1", FreePorts.pick()),
                TlsServerCredentials.newBuilder()
                    .keyManager(tls.keyManager())
                    .trustManager(tls.trustManager())
                    .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                    .build())
            .build()
            .start();
    String address = "127.0.0.1:" + server.getPort();
    String url =
        "kurrentdb://%s?tlsCaFile=%s&userCertFile=%s&userKeyFile=%s"
            .formatted(address, authority, app.certificate(), app.key());
    try (EventLog log = RemoteEventLog.connect(RemoteConfig.ofConnectionString(url))) {
      assertCallFails(log, ADMITTED);
      RemoteConfig plain =
          RemoteConfig.of(address)
              .withTimeout(Duration.ofHours(1))
              .withAttemptTimeout(Duration.ofMinutes(1));
      assertThat(plain.attemptTimeout()).hasMinutes(1);
      assertCallFails(plain.withTls(), "unknown CA");
      assertCallFails(plain.withTls(authority), "client certificate");
      var runner =
          new ApplicationContextRunner()
              .withConfiguration(AutoConfigurations.of(EventStoreAutoConfiguration.class))
              .withPropertyValues(
                  "trimaran.events.endpoints=" + address, "trimaran.events.timeout=1h");
      assertCallFails(runner.withPropertyValues("trimaran.events.tls=true"), "unknown CA");
      assertCallFails(
          runner
              .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
              .withPropertyValues(
                  "spring.ssl.bundle.pem.app.truststore.certificate=file:" + authority,
                  "spring.ssl.bundle.pem.app.keystore.certificate=file:" + app.certificate(),
                  "spring.ssl.bundle.pem.app.keystore.private-key=file:" + app.key(),
                  "trimaran.events.ssl.bundle=app"),
          ADMITTED);
      runner = runner.withPropertyValues("trimaran.events.tls-ca=" + authority);
      assertCallFails(runner, "client certificate");
      runner =
          runner.withPropertyValues(
              "trimaran.events.tls-cert=" + app.certificate(),
              "trimaran.events.tls-key=" + app.key());
      assertCallFails(runner, ADMITTED);
      assertCallFails(
          runner.withPropertyValues("trimaran.events.tls-crl=" + revoked), "was revoked");
    } finally {
      server.shutdownNow();
    }
  }

  @Test
  void aConnectionStringSetsNodesCredentialsAndTimeout() throws IOException {
    RemoteConfig config =
        RemoteConfig.ofConnectionString(
            "esdb://ann:p%40s+s@a:1,b,[::1]/?TLS=false&defaultDeadline=1500");
    assertThat(config.nodes()).containsExactly("a:1", "b:2113", "[::1]:2113");
    assertThat(config.login()).contains(new RemoteConfig.Login("ann", "p@s+s"));
    assertThat(config.toString()).contains("ann").doesNotContain("p@s+s");
    assertThat(config.timeout()).isEqualTo(Duration.ofMillis(1500));
    assertThat(config.transport()).isInstanceOf(InsecureChannelCredentials.class);
  }

  @ParameterizedTest
  @CsvSource({
    "http://ann:hush@a, has the form",
    "esdb://ann:hush@more@a, write any other @",
    "esdb://ann:hush@a?nodePreference=leader, nodePreference is not supported",
    "esdb://ann:hush@a?tlsVerifyCert=false, always verified",
    "esdb://ann:hush@a?tls=false&tlsCaFile=ca, contradicts tls=false",
    "esdb://ann:hush@a?userCertFile=c, must be given together",
    "esdb://ann:hush@a?tls=no, true or false",
  })
  void aWrongConnectionStringIsExplainedWithoutItsPassword(String text, String reason) {
    assertThatThrownBy(() -> RemoteConfig.ofConnectionString(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason)
        .hasMessageNotContaining("hush");
  }
}
