package dev.trimaran.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.trimaran.client.api.Counter;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.failure.TrimaranException.Unreachable;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrimaranBuilderTest {
  private final String uri = "trimaran://127.0.0.1:" + FreePorts.pick();

  private void assertInvalid(UnaryOperator<TrimaranBuilder> setting, String text) {
    assertThatThrownBy(() -> setting.apply(Trimaran.builder()).build())
        .isInstanceOf(Rejected.class)
        .hasMessageContaining(text)
        .hasMessageNotContaining("secret");
  }

  @Test
  void rejectsInvalidSettings(@TempDir Path directory) {
    Path missing = directory.resolve("missing");
    assertInvalid(builder -> builder, "no address; set uri");
    assertInvalid(builder -> builder.uri(uri).directory(directory), "more than one");
    assertInvalid(
        builder -> builder.uri("trimaran://root:secret@127.0.0.1"), "cannot contain a user");
    assertInvalid(builder -> builder.redis("redis://secret@127.0.0.1"), "without a password");
    assertInvalid(builder -> builder.redis("redis://127.0.0.1/1"), "database 0");
    assertInvalid(
        builder -> builder.etcd("http://127.0.0.1").trustedCertificates(missing), "clear text");
    assertInvalid(builder -> builder.uri(uri).trustedCertificates(missing), "missing");
    assertInvalid(builder -> builder.uri(uri).credentials(missing), "missing");
    assertInvalid(builder -> builder.uri(uri + "?password=secret"), "invalid or repeated");
    assertInvalid(builder -> builder.timeout(Duration.ZERO), "out of range");
    assertInvalid(builder -> builder.sessionTtl(Duration.ofMillis(1500)), "whole seconds");
  }

  @Test
  void acceptsAUriWithOnlyAnEventStore() {
    try (Trimaran client =
        Trimaran.builder()
            .uri("trimaran://?events=127.0.0.1:" + FreePorts.pick())
            .namespace("billing/")
            .build()) {
      assertThatThrownBy(client.counter("a")::get)
          .hasFieldOrPropertyWithValue("code", "NOT_CONFIGURED");
    }
  }

  @Test
  void buildsWhileTheClusterIsDown() {
    Trimaran client = Trimaran.builder().uri(uri).timeout(Duration.ofMillis(100)).build();
    Counter counter = client.counter("a");
    // A call whose deadline passes before the connection is refused correctly reports a timeout.
    Throwable failure =
        Await.that("a connection is refused")
            .until(
                () -> catchThrowable(counter::incrementAndGet),
                thrown -> !(thrown instanceof TrimaranException e && e.code().equals("TIMEOUT")));
    assertThat(failure).isInstanceOf(Unreachable.class);
    assertThat(client.health().problems())
        .singleElement()
        .asString()
        .startsWith("key-value store: ");
    client.close();
    assertThatThrownBy(counter::get).hasFieldOrPropertyWithValue("code", "CLOSED");
  }

  @Test
  void theErrorForARedisUriNamesTheBuilderMethodToUse() {
    assertThatThrownBy(() -> Trimaran.connect("redis://127.0.0.1"))
        .hasMessageContaining("builder().redis(");
  }
}
