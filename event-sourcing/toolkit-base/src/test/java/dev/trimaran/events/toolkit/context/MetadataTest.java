package dev.trimaran.events.toolkit.context;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetadataTest {
  private static final Metadata ACME = Metadata.NONE.with("tenant", "acme");

  private static ProposedEvent event(String metadata) {
    return new ProposedEvent(
        new UUID(0, 1), "Paid", ContentType.JSON, new byte[0], metadata.getBytes(UTF_8), List.of());
  }

  private static Metadata read(ProposedEvent event) {
    return Metadata.of(new RecordedEvent(0, "s", 0, Instant.EPOCH, event));
  }

  @Test
  void scopesNestAndAreRestoredAfterAnException() {
    Metadata afterward =
        ACME.call(() -> {
          assertThatThrownBy(() ->
                  Metadata.current()
                      .with("user", "u7")
                      .call(() -> {
                        throw new IOException(Metadata.current().toString());
                      }))
              .hasMessage("Metadata{tenant=acme, user=u7}");
          assertThat(Metadata.NONE.call(() -> Metadata.current().get("tenant").orElse("")).length())
              .isZero();
          return EventContext.NONE.withCorrelationId("visit").call(Metadata::current);
        });
    assertThat(afterward).isEqualTo(ACME);
    assertThat(Metadata.current()).isEqualTo(Metadata.NONE);
  }

  @Test
  void rejectsReservedAndInvalidEntries() {
    for (String key :
        List.of("$subject", "$correlationId", "javaClass", "schemaVersion", "traceparent")) {
      assertThatThrownBy(() -> ACME.with(key, "")).hasMessageContainingAll(key, "is reserved");
    }
    for (String key : List.of("", "a b", "1", "k".repeat(65))) {
      assertThatThrownBy(() -> ACME.with(key, "")).hasMessageContaining("is invalid");
    }
    for (String value : List.of("\0", "\ud800")) {
      assertThatThrownBy(() -> ACME.with("user", value)).hasMessageContaining("encode the value");
    }
  }

  @Test
  void limitsTheSizeAndTheNumberOfKeys() {
    Metadata largest = Metadata.NONE.with("kk", "é".repeat(1_023));
    assertThatThrownBy(() -> largest.with("x", "")).hasMessageContaining("has 2049 bytes");
    assertThatThrownBy(() -> largest.addTo(ACME.addTo(event(""))))
        .hasMessageContaining("2048 bytes");
    Metadata growing = Metadata.NONE;
    for (int i = 0; i < 32; i++) {
      growing = growing.with("k" + i, "");
    }
    Metadata full = growing;
    assertThatThrownBy(() -> full.with("x", "")).hasMessageContaining("32 keys");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "trimaranMetadata",
        "{'tenant':'acme'}",
        "{'trimaranMetadata':['acme']}",
        "{'trimaranMetadata':{'tenant':7}}",
        "{'trimaranMetadata':{'$subject':'c1'}}",
        "{'other':{'trimaranMetadata':{'tenant':'acme'}}}"
      })
  void ignoresTheMetadataOfOtherClients(String stored) {
    assertThat(read(event(stored.replace('\'', '"')))).isEqualTo(Metadata.NONE);
  }

  @Test
  void keepsTheFieldsOfAnotherSerializerOrRejectsItsFormat() {
    ProposedEvent written = ACME.addTo(event("{\"rate\":0.12345678901234567891}"));
    assertThat(read(written)).isEqualTo(ACME);
    assertThat(new String(written.metadata(), UTF_8)).contains("0.12345678901234567891");
    assertThatThrownBy(() -> ACME.addTo(event("binary"))).hasMessageContaining("not a JSON object");
    assertThat(Metadata.NONE.addTo(event("binary")).metadata()).asString(UTF_8).isEqualTo("binary");
  }
}
