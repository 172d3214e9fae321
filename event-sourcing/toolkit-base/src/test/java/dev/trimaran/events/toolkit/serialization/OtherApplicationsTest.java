package dev.trimaran.events.toolkit.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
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
            plain("{\"thing\":\"chair\",\"side\":\"left\"}"))) {
      assertThatThrownBy(() -> read(SHOP, other))
          .isInstanceOf(SerializationException.class)
          .hasMessageStartingWith("event 0 of placed-1 cannot be read as Placed")
          .hasMessageContainingAll("lacks", "cents")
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
        "{\"id\":\"1\",\"cents\":0,\"customer\":null}"
      })
  void readsAnOlderEventWithoutTheNewerComponents(String data) {
    assertThat(read(SHOP, plain(data)).getFirst()).hasToString(BARE);
  }

  @Test
  void suspectsNoOtherApplicationIfTheMetadataNamesTheClass() {
    ProposedEvent full = written(new Placed("1", 5, "ada", Optional.empty(), null));
    var older =
        new ProposedEvent(
            full.id(),
            full.type(),
            full.contentType(),
            "{\"id\":\"1\",\"size\":3}".getBytes(StandardCharsets.UTF_8),
            full.metadata(),
            List.of());
    assertThatThrownBy(() -> read(SHOP, older))
        .hasMessageContaining("@JsonIgnoreProperties({\"size\"})")
        .hasMessageNotContaining("JsonEvents.named");
  }

  @Test
  void readsAnEventWhoseClassHasMovedAndGainedComponents() {
    assertThat(read(SHOP, written(new Museum.Placed("1"))).getFirst()).hasToString(BARE);
  }

  @Test
  void aRenamedTypeDoesNotExcuseRenamedFields() {
    record Put(String id, String shelf) {}
    JsonEvents renamed = SHOP.renamed("Put", "Placed");
    ProposedEvent put = written(new Put("1", "top"));
    assertThatThrownBy(() -> read(renamed, put)).hasMessageContaining("unknown field shelf");
    assertThat(read(renamed.changed("Placed", 1, data -> data.remove("shelf")), put).getFirst())
        .hasToString(BARE);
  }

  @Test
  void anUpcasterNeedsAClassARenameOrARemoval() {
    JsonEvents misspelled = SHOP.changed("Plaecd", 1, data -> {});
    assertThatThrownBy(() -> EventStore.over(new MemoryEventLog(), misspelled))
        .hasMessageContainingAll("unknown type Plaecd", "[Placed]");
    assertThatThrownBy(() -> read(misspelled, plain("{}"))).hasMessageContaining("Plaecd");
    assertThatThrownBy(() -> SHOP.split("Old", 1, List.of("Plaecd"), List::of).conversions())
        .hasMessageContaining("unknown type Plaecd");
    assertThat(misspelled.removed("Plaecd").conversions()).containsKey("Plaecd");
    assertThat(misspelled.renamed("Plaecd", "Placed").conversions()).containsKey("Plaecd");
  }

  @Test
  void twoEventsWithOneSimpleNameNeedANameBeforeTheirFirstUse() {
    JsonEvents both =
        JsonEvents.of(Theatre.Placed.class, Museum.Placed.class)
            .tagged(Museum.Placed.class, placed -> List.of("exhibit:" + placed.id()));
    assertThatThrownBy(() -> EventStore.over(new MemoryEventLog(), both))
        .hasMessageContainingAll("would both be events of type Placed", "JsonEvents.named");
    assertThatThrownBy(() -> both.toJson(new Museum.Placed("vase"))).hasMessageContaining("both");

    JsonEvents named = both.named(Museum.Placed.class, "Exhibited");
    var store = EventStore.over(new MemoryEventLog(), named);
    List<Object> events = List.of(new Theatre.Placed("chair", "left"), new Museum.Placed("vase"));
    store.append("things", ExpectedRevision.ANY, events);
    assertThat(store.read("things")).isEqualTo(events);
    assertThat(named.taggedTypes()).containsExactly("Exhibited");
  }

  @Test
  void twoValuesOfAProcessWithOneSimpleNameNeedAName() {
    var store = EventStore.over(new MemoryEventLog(), SHOP);
    ProcessDefinition<Integer, Placed> both =
        ProcessDefinition.of(
                "moves",
                Decider.<Input<Placed>, Integer, Action>of(
                    0, (input, state) -> List.of(), (state, action) -> state))
            .follows(Placed.class, Placed::id)
            .remembers(Theatre.Placed.class, Museum.Placed.class);
    assertThatThrownBy(() -> store.worker(both)).hasMessageContaining("ProcessDefinition.since");
    try (var worker =
        store.worker(both.since(json -> json.named(Museum.Placed.class, "Exhibited")))) {
      assertThat(worker.failure()).isEmpty();
    }
  }
}
