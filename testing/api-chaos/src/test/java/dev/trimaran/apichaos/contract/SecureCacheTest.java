package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.client.Trimaran;
import dev.trimaran.client.TrimaranBuilder;
import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.pki.CertificateRequest;
import dev.trimaran.pki.Credential;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the distributed cache against a single node with mutual TLS and a password. */
@Tag("slow")
class SecureCacheTest {
  private final int port = FreePorts.pick();
  private final Credential.Paths files;

  SecureCacheTest(@TempDir Path directory) throws IOException {
    files =
        Credential.selfSigned(CertificateRequest.node("n1", "127.0.0.1")).write(directory, "n1");
  }

  private Cache<String, String> start() throws IOException {
    var tls =
        new CacheConfig.Tls(files.certificate(), files.key(), Optional.of(files.certificate()));
    var plain = CacheSettings.ofStrings().withPort(port);
    var open = plain.config().listeners();
    var listeners =
        new CacheConfig.Listeners(open.addresses(), open.transport(), Optional.of(tls), 100, 0);
    var config =
        new CacheConfig(
            listeners,
            plain.config().memory(),
            CacheConfig.Durability.NONE,
            Optional.of("secret"),
            "");
    return Cache.start(
        new CacheSettings<>(
            plain.keys(),
            plain.values(),
            config,
            plain.disk(),
            plain.loading(),
            plain.eventQueue()));
  }

  private TrimaranBuilder clearText() {
    return Trimaran.builder()
        .redis("127.0.0.1:" + port)
        .login("default", "secret")
        .timeout(Backend.TIMEOUT);
  }

  private TrimaranBuilder secure() {
    return clearText()
        .trustedCertificates(files.certificate())
        .clientCertificate(files.certificate(), files.key());
  }

  @Test
  void continuesAfterARestart() throws IOException {
    try (Trimaran client = secure().build()) {
      var cache =
          client.cache(
              "c",
              String.class,
              String.class,
              CacheContractTest.NEAR.withReads(CacheOptions.Reads.QUORUM));
      for (int start = 0; start < 2; start++) {
        try (var node = start()) {
          CacheContractTest.inParallel(
              20,
              i -> {
                String value = "x".repeat(i * 7000);
                cache.put("k" + i, value);
                assertThat(cache.get("k" + i)).contains(value);
              });
          CacheContractTest.awaitNearHit(cache, "k1");
          node.put("trimaran/caches/c/k1", "new");
          Await.asserted(() -> assertThat(cache.get("k1")).contains("new"));
        }
        Await.until("an empty near cache", () -> cache.stats().nearSize() == 0);
      }
    }
  }

  @Test
  void explainsWrongSettings() throws IOException {
    try (var node = start()) {
      assertFails(secure().login("default", "wrong"), "DENIED");
      assertFails(secure().redis("localhost:" + port), "OTHER_CERTIFICATE");
      assertFails(clearText(), "TLS_REQUIRED");
      assertThat(node.size()).isZero();
    }
  }

  private static void assertFails(TrimaranBuilder builder, String code) {
    try (Trimaran client = builder.build()) {
      assertThatThrownBy(() -> client.cache("c", String.class, String.class).put("k", "v"))
          .isInstanceOfSatisfying(
              TrimaranException.class, e -> assertThat(e.code()).as(e.message()).isEqualTo(code));
    }
  }
}
