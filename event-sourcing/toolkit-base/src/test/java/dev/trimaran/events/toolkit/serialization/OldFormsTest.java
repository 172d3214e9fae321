package dev.trimaran.events.toolkit.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An event changes in two releases, so that neighboring releases can read each other's events. */
class OldFormsTest {
  record Priced(long cents) {}

  record Quoted(long amount, String currency) {}

  private static final JsonEvents FIRST = JsonEvents.of(Priced.class);
  private static final JsonEvents THIRD =
      JsonEvents.of(Quoted.class)
          .renamed("Priced", "Quoted")
          .changed(
              "Quoted", 1, data -> data.put("currency", "EUR").set("amount", data.remove("cents")));
  private static final JsonEvents SECOND =
      THIRD.stillWriting(
          "Priced", 1, data -> data.set("cents", data.remove("amount")).remove("currency"));

  private final MemoryEventLog log = new MemoryEventLog();

  private void write(JsonEvents events, Object event) {
    EventStore.over(log, events).append("tea", ExpectedRevision.ANY, List.of(event));
  }

  private List<Object> read(JsonEvents events) {
    return EventStore.over(log, events).read("tea");
  }

  @Test
  void neighboringReleasesReadEachOthersEvents() {
    write(FIRST, new Priced(1));
    write(SECOND, new Quoted(2, "EUR"));
    assertThat(read(FIRST)).containsExactly(new Priced(1), new Priced(2));

    write(THIRD, new Quoted(3, "USD"));
    assertThat(read(SECOND))
        .containsExactly(new Quoted(1, "EUR"), new Quoted(2, "EUR"), new Quoted(3, "USD"))
        .isEqualTo(read(THIRD));
  }

  @Test
  void snapshotsAndHandoversTreatBothNewReleasesAlike() {
    assertThat(SECOND.conversions()).isEqualTo(THIRD.conversions());
    assertThat(SECOND.version("Priced")).isEqualTo(THIRD.version("Priced"));
  }

  @Test
  void theValuesInAProcessStepHaveTheOldForm() {
    assertThat(FIRST.fromJson(SECOND.toJson(new Quoted(2, "EUR")))).containsExactly(new Priced(2));
  }

  @Test
  void rejectsAValueThatTheOldFormCannotHold() {
    var dollars = new Quoted(2, "USD");
    assertThatThrownBy(() -> write(SECOND, dollars))
        .isInstanceOf(SerializationException.class)
        .hasMessageContainingAll("Priced version 1", "Quoted.currency", "stillWriting");
    assertThatThrownBy(() -> SECOND.toJson(dollars)).isInstanceOf(SerializationException.class);
    assertThat(read(THIRD)).isEmpty();
  }

  @Test
  void aRenameNeedsNoFunction() {
    write(
        FIRST.named(Priced.class, "Costed").renamed("Priced", "Costed").stillWriting("Priced"),
        new Priced(4));

    assertThat(log.read(Read.stream("tea")).events().getFirst().type()).isEqualTo("Priced");
    assertThat(read(FIRST)).containsExactly(new Priced(4));
  }

  @Test
  void rejectsAFormThatWasNeverDeclaredAndASecondForm() {
    for (Runnable mistake :
        List.<Runnable>of(
            () -> FIRST.stillWriting("Priced"),
            () -> THIRD.stillWriting("Prized", 1, data -> {}),
            () -> THIRD.stillWriting("Quoted", 2, data -> {}),
            () -> THIRD.stillWriting("Priced", 3, data -> {}),
            () -> THIRD.stillWriting("Priced", 0, data -> {}))) {
      assertThatThrownBy(mistake::run).hasMessageContaining("after changed or renamed");
    }
    assertThatThrownBy(() -> SECOND.stillWriting("Priced")).hasMessageContaining("in one call");
  }
}
