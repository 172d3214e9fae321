package dev.trimaran.events.toolkit.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests JSON round trips of records, and the upcasting of older versions. */
class JsonEventsTest {

  sealed interface Order {
    record Placed(String customer, String currency, List<Line> lines) implements Order {}

    record Paid(Method method, Optional<Method> refundTo) implements Order {}

    record Packed(int parcels) implements Order {}

    record Sent(String carrier) implements Order {}
  }

  record Line(String product, int count) {}

  sealed interface Method {
    record Card(String last4) implements Method {}

    record Invoice(Duration within) implements Method {}

    enum Other implements Method {
      CASH
    }
  }

  private static final JsonEvents EVENTS = JsonEvents.of(Order.class);

  /** Upcasters for three versions of {@code Placed}, a renamed type and a split type. */
  private static final JsonEvents TODAY =
      EVENTS
          .changed("Ordered", 1, data -> data.set("customer", data.remove("client")))
          .renamed("Ordered", "Placed")
          .changed("Placed", 2, data -> data.put("currency", "EUR"))
          .split(
              "Shipped",
              1,
              List.of("Packed", "Sent"),
              old ->
                  List.of(
                      new VersionedEvent("Packed", 1, old.data().deepCopy().put("parcels", 1)),
                      new VersionedEvent("Sent", 1, old.data())))
          .removed("Viewed");

  private static RecordedEvent recorded(String type, int version, String data) {
    String metadata = version == 1 ? "" : "{\"schemaVersion\":" + version + "}";
    return recorded(
        new ProposedEvent(
            UUID.randomUUID(),
            type,
            ContentType.JSON,
            data.getBytes(StandardCharsets.UTF_8),
            metadata.getBytes(StandardCharsets.UTF_8),
            List.of()));
  }

  private static RecordedEvent recorded(ProposedEvent event) {
    return new RecordedEvent(7, "order-1", 3, Instant.EPOCH, event);
  }

  private static void comesBack(JsonEvents events, Object event) {
    ProposedEvent written = events.write(UUID.randomUUID(), event, EventContext.NONE);
    assertThat(events.read(recorded(written))).containsExactly(event);
  }

  @Test
  void nestedRecordsAndSealedTypesSurviveARoundTrip() {
    comesBack(EVENTS, new Order.Placed("ada", "EUR", List.of(new Line("pen", 2))));
    comesBack(EVENTS, new Order.Paid(new Method.Card("1234"), Optional.empty()));
    comesBack(
        EVENTS,
        new Order.Paid(new Method.Invoice(Duration.ofDays(14)), Optional.of(Method.Other.CASH)));
  }

  @Test
  void writesAKindFieldForASealedComponentButNotForTheEvent() {
    var paid = new Order.Paid(new Method.Card("1234"), Optional.empty());
    ProposedEvent written = EVENTS.write(UUID.randomUUID(), paid, EventContext.NONE);
    assertThat(new String(written.data(), StandardCharsets.UTF_8))
        .isEqualTo("{\"method\":{\"kind\":\"Card\",\"last4\":\"1234\"},\"refundTo\":null}");
  }

  @Test
  void ignoresUnknownFields() {
    assertThat(EVENTS.read(recorded("Sent", 1, "{\"carrier\":\"post\",\"colour\":\"red\"}")))
        .containsExactly(new Order.Sent("post"));
  }

  // ---- schema evolution

  @Test
  void upcastsAnOldEventThroughAllVersions() {
    var today = new Order.Placed("ada", "EUR", List.of());
    assertThat(TODAY.read(recorded("Ordered", 1, "{\"client\":\"ada\",\"lines\":[]}")))
        .containsExactly(today);
    assertThat(TODAY.read(recorded("Placed", 2, "{\"customer\":\"ada\",\"lines\":[]}")))
        .containsExactly(today);
    comesBack(TODAY, new Order.Placed("ada", "CHF", List.of()));
    assertThat(TODAY.version("Placed")).isEqualTo(3);
  }

  @Test
  void anUpcasterCanSplitOrDropAnEvent() {
    assertThat(TODAY.read(recorded("Shipped", 1, "{\"carrier\":\"post\"}")))
        .containsExactly(new Order.Packed(1), new Order.Sent("post"));
    assertThat(TODAY.read(recorded("Viewed", 1, "{}"))).isEmpty();
  }

  @Test
  void queriesIncludeFormerTypeNames() {
    assertThat(TODAY.typesOf(Order.Placed.class)).containsExactly("Placed", "Ordered");
    assertThat(TODAY.typesOf(Order.Sent.class)).containsExactly("Sent", "Shipped");
    assertThat(TODAY.knows("Ordered")).isTrue();
    assertThat(TODAY.knows("Shipped")).isTrue();
    assertThat(TODAY.knows("Viewed")).isTrue();
    assertThat(TODAY.knows("Lost")).isFalse();
  }

  @Test
  void rejectsAnUnknownTypeUnlessConfiguredToIgnoreIt() {
    RecordedEvent lost = recorded("Lost", 1, "{}");
    assertThatThrownBy(() -> TODAY.read(lost))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("event 3 of order-1 has the unknown type Lost");
    assertThat(TODAY.ignoringUnknown().read(lost)).isEmpty();
  }

  @Test
  void skipsAnErasedEventUnlessAReplacementIsConfigured() {
    RecordedEvent forgotten = shredded("Ordered", "{\"$subject\":\"ada\",\"$shredded\":true}");
    assertThat(TODAY.read(forgotten)).isEmpty();
    var nobody = new Order.Placed("order-1", "EUR", List.of());
    assertThat(
            TODAY
                .forgotten(
                    Order.Placed.class, event -> new Order.Placed(event.stream(), "EUR", List.of()))
                .read(forgotten))
        .containsExactly(nobody);
    assertThatThrownBy(() -> TODAY.read(shredded("Sent", "{\"$shredded\":false}")))
        .isInstanceOf(SerializationException.class);
  }

  private static RecordedEvent shredded(String type, String metadata) {
    return recorded(
        new ProposedEvent(
            UUID.randomUUID(),
            type,
            ContentType.JSON,
            new byte[0],
            metadata.getBytes(StandardCharsets.UTF_8),
            List.of()));
  }

  @Test
  void rejectsAnEventOfANewerVersion() {
    assertThatThrownBy(() -> TODAY.read(recorded("Placed", 4, "{}")))
        .hasMessageContaining("is a Placed of version 4, but the latest known version is 3");
    assertThatThrownBy(() -> TODAY.read(recorded("Sent", 2, "{}")))
        .hasMessageContaining("is a Sent of version 2, but the latest known version is 1");
  }

  @Test
  void keepsUpcastersIfRenamesAreDeclaredNewestFirst() {
    JsonEvents events =
        EVENTS.changed("Posted", 1, data -> data.put("carrier", "post")).renamed("Mailed", "Sent");
    assertThat(events.renamed("Posted", "Mailed").read(recorded("Posted", 1, "{}")))
        .containsExactly(new Order.Sent("post"));
    assertThatThrownBy(() -> events.changed("Sent", 1, _ -> {}).renamed("Posted", "Mailed"))
        .hasMessageContaining("already has its own version history");
  }

  @Test
  void rejectsInvalidUpcasters() {
    assertThatThrownBy(() -> TODAY.changed("Placed", 2, _ -> {}))
        .hasMessage(
            "Placed is currently at version 3, so the next upcaster must start from"
                + " that version, not from 2");
    assertThatThrownBy(() -> TODAY.renamed("Placed", "Ordered"))
        .hasMessageContaining("cannot rename Placed to Ordered");
    JsonEvents lying =
        EVENTS.split(
            "Old", 1, List.of("Sent"), old -> List.of(new VersionedEvent("Packed", 1, old.data())));
    assertThatThrownBy(() -> lying.read(recorded("Old", 1, "{}")))
        .hasMessage(
            "the upcaster for Old version 1 returned Packed, but was declared to return [Sent]");
    JsonEvents circling = EVENTS.split("Sent", 1, List.of("Sent"), List::of);
    assertThatThrownBy(() -> circling.read(recorded("Sent", 1, "{}")))
        .hasMessage(
            "the upcaster for Sent version 1 returned version 1, but must return a higher version");
  }

  @Test
  void storesTheEventContextInMetadata() {
    UUID cause = UUID.randomUUID();
    EventContext context =
        EventContext.NONE
            .withCorrelationId("order 1")
            .withTraceParent("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01")
            .causedBy(cause);
    ProposedEvent written = TODAY.write(UUID.randomUUID(), new Order.Sent("post"), context);
    assertThat(TODAY.contextOf(recorded(written))).isEqualTo(context);
  }
}
