package dev.trimaran.events.toolkit.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several applications may write to one store, and each changes its records over the years. */
class OtherApplicationsTest {

  private static final class Theatre {
    record Placed(String id, String side) {}
  }

  private static final class Museum {
    record Placed(String id) {}
  }

  /** Each version of the application has added a component. */
  record Placed(
      String id, long cents, String customer, Optional<String> note, @Nullable String coupon) {}

  private static final JsonEvents SHOP = JsonEvents.of(Placed.class);

  private static final String BARE =
      "Placed[id=1, cents=0, customer=null, note=Optional.empty, coupon=null]";

  private static List<Object> read(JsonEvents json, ProposedEvent event) {
    return json.read(new RecordedEvent(0, "placed-1", 0, Instant.EPOCH, event));
  }

  /** An event of a release that did not write the event's class. */
  private static ProposedEvent plain(String data) {
    return new ProposedEvent(
        UUID.randomUUID(),
        "Placed",
        ContentType.JSON,
        data.getBytes(StandardCharsets.UTF_8),
        new byte[0],
        List.of());
  }

  private static ProposedEvent written(Object event) {
    return JsonEvents.of(event.getClass()).write(UUID.randomUUID(), event, EventContext.NONE);
  }

  @Test
  void rejectsAnotherApplicationsEventWithTheSameTypeName() {
    for (ProposedEvent other :
        List.of(
            written(new Theatre.Placed("chair", "left")),
            written(new Museum.Placed("vase")),
            plain("{\"thing\":\"chair\",\"side\":\"left\"}"))) {
      assertThatThrownBy(() -> read(SHOP, other))
          .isInstanceOf(SerializationException.class)
          .hasMessageStartingWith("event 0 of placed-1 cannot be read as " + Placed.class.getName())
          .hasMessageContaining("lacks cents")
          .hasMessageContaining("JsonEvents.named");
    }
    assertThatThrownBy(() -> read(SHOP, written(new Theatre.Placed("chair", "left"))))
        .hasMessageContaining(Theatre.Placed.class.getName());
    assertThatThrownBy(() ->
            read(
                JsonEvents.of(Theatre.Placed.class),
                plain("{\"order\":\"1\",\"customer\":\"ada\"}")))
        .hasMessageContaining("lacks ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"id\":\"1\"}",
        "{\"id\":\"1\",\"cents\":0}",
        "{\"id\":\"1\",\"cents\":0,\"customer\":null}",
        "{\"id\":\"1\",\"cents\":0,\"wrapped\":true}",
        "{\"id\":\"1\",\"wrapped\":true}"
      })
  void readsAnOlderEventWithoutTheNewerComponents(String data) {
    assertThat(read(SHOP, plain(data)).getFirst()).hasToString(BARE);
  }

  @Test
  void acceptsMissingComponentsIfTheMetadataNamesTheClass() {
    ProposedEvent full = written(new Placed("1", 5, "ada", Optional.empty(), null));
    var older =
        new ProposedEvent(
            full.id(),
            full.type(),
            full.contentType(),
            "{\"id\":\"1\",\"size\":3}".getBytes(StandardCharsets.UTF_8),
            full.metadata(),
            List.of());
    assertThat(read(SHOP, older).getFirst()).hasToString(BARE);
  }
}
