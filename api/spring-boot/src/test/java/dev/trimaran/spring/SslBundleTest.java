package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.embedded.EmbeddedMember;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateAuthority;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.ssl.SslBundleRegistry;
import org.springframework.boot.ssl.SslBundles;

/** Connects to a member that requires client certificates. */
@Tag("slow")
class SslBundleTest {
  @Test
  void reachesAllSystemsAndFollowsAnUpdatedBundle(@TempDir Path directory) throws IOException {
    var clients = CertificateAuthority.create("clients");
    var peers = CertificateAuthority.create("peers");
    clients.writeCertificate(directory.resolve("ca.crt"));
    peers.writeCertificate(directory.resolve("peer-ca.crt"));
    clients.issue(CertificateRequest.node("a", "127.0.0.1")).write(directory, "a");
    clients.issue(CertificateRequest.client("client")).write(directory, "client");
    peers.issue(CertificateRequest.node("a", "127.0.0.1")).write(directory, "a-peer");
    try (EmbeddedMember member =
        EmbeddedMember.builder()
            .members("a=127.0.0.1:" + FreePorts.pickBase())
            .directory(directory)
            .tls(directory)
            .start()) {
      var stranger =
          CertificateAuthority.create("other").writeCertificate(directory.resolve("other.crt"));
      var runner =
          Applications.runner()
              .withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class))
              .withPropertyValues(
                  "spring.ssl.bundle.pem.good.truststore.certificate=file:"
                      + directory.resolve("ca.crt"),
                  "spring.ssl.bundle.pem.good.keystore.certificate=file:"
                      + directory.resolve("client.crt"),
                  "spring.ssl.bundle.pem.good.keystore.private-key=file:"
                      + directory.resolve("client.key"),
                  "spring.ssl.bundle.pem.used.truststore.certificate=file:" + stranger,
                  "trimaran.cluster.uri=" + member.uri(),
                  "trimaran.cluster.timeout=1m",
                  "trimaran.cluster.ssl.bundle=used");
      runner.run(context -> {
        Trimaran client = context.getBean(Trimaran.class);
        assertThatThrownBy(() -> client.counter("a").get())
            .hasMessageContaining("the configured trust store");
        context
            .getBean(SslBundleRegistry.class)
            .updateBundle("used", context.getBean(SslBundles.class).getBundle("good"));
        Await.until("the new certificates are used", () -> client.health().problems().isEmpty());
        assertThat(client.counter("a").incrementAndGet()).isOne();
        assertThat(client.cache("a", String.class, String.class).putIfAbsent("k", "v")).isTrue();
        assertThat(client.events().read(Read.stream("none")).events()).isEmpty();
      });
      runner
          .withPropertyValues("spring.ssl.bundle.pem.used.options.enabled-protocols=TLSv1.3")
          .run(context -> assertThat(context).getFailure().hasMessageContaining("without options"));
    }
  }
}
