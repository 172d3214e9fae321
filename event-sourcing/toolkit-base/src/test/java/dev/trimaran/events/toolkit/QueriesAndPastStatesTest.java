package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class QueriesAndPastStatesTest {
  record Booked(String seat, String guest) {}

  private static final JsonEvents BY_SEAT =
      JsonEvents.of(Booked.class).tagged(Booked.class, e -> List.of("seat:" + e.seat()));
  private static final JsonEvents BY_BOTH =
      BY_SEAT.tagged(
          Booked.class,
          e ->
              e.guest().isEmpty()
                  ? List.of("seat:" + e.seat())
                  : List.of("seat:" + e.seat(), "guest:" + e.guest()));
  private static final Decider<Booked, String, Booked> SEATS =
      Decider.of(
          "", (booking, seats) -> List.of(booking), (seats, booked) -> seats + booked.seat());
  private static final Query ANN = Query.tagged("guest:ann");

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final MemoryEventLog log = new MemoryEventLog(clock);
  private final EventStore older = EventStore.over(log, BY_SEAT);
  private final EventStore store = EventStore.over(log, BY_BOTH);

  @Test
  void aDecisionWithACommandIdIsMadeOnce() {
    var id = new UUID(1, 1);
    assertThat(store.decide(ANN, SEATS, new Booked("1", "ann"), id).events()).hasSize(1);
    assertThat(store.decide(ANN, SEATS, new Booked("2", "ann"), id).events()).isEmpty();
    assertThat(store.state(ANN, SEATS)).isEqualTo("1");
    assertThatThrownBy(() -> store.decide(ANN, SEATS, new Booked("3", "bob"), new UUID(2, 2)))
        .hasMessageContaining("the query does not match");
    assertThat(store.read("seat-3")).isEmpty();
  }

  @Test
  void aDecisionSeesEventsThatAnOlderInstanceWritesWithoutTheTag() {
    store.decide(ANN, SEATS, new Booked("1", "ann"));
    older.handle("hall", SEATS, new Booked("2", "ann"));
    older.handle("hall", SEATS, new Booked("3", "bob"));
    assertThat(store.decide(ANN, SEATS, new Booked("4", "ann")).state()).isEqualTo("124");
    assertThat(
            store.withLog(log).state(Query.types(Booked.class).tags("guest:bob", "seat:3"), SEATS))
        .isEqualTo("3");
    assertThat(store.withLog(new MemoryEventLog()).state(ANN, SEATS)).isEmpty();
  }

  @Test
  void theReplacementOfAnErasedEventHasNoLateTag() {
    var erasing =
        EventStore.over(
            log,
            BY_BOTH
                .subject(Booked.class, Booked::guest)
                .forgotten(Booked.class, erased -> new Booked("1", "nobody")));
    erasing.handle("hall", SEATS, new Booked("1", "ann"));
    erasing.forget("ann");
    assertThat(erasing.state(Query.tagged("seat:1"), SEATS)).isEqualTo("1");
    assertThat(erasing.state(Query.tagged("guest:nobody"), SEATS)).isEmpty();
  }

  @Test
  void oneMissingTagExtendsTheAuditToTheWholeLog() {
    older.handle("hall", SEATS, new Booked("1", "bob"));
    older.append("hall", ExpectedRevision.ANY, Collections.nCopies(10_500, new Booked("2", "")));
    older.handle("box", SEATS, new Booked("3", "ann"));
    assertThat(store.state(ANN, SEATS)).isEqualTo("3");
  }

  @Test
  void returnsTheStateAsOfARevisionOrATime() {
    for (String seat : List.of("1", "2", "3")) {
      clock.advance(Duration.ofSeconds(10));
      store.handle("hall", SEATS, new Booked(seat, ""));
    }
    assertThat(store.stateAt("hall", SEATS, 1)).isEqualTo("12");
    assertThat(store.stateAt("hall", SEATS, Instant.ofEpochSecond(20))).isEqualTo("12");
    assertThat(store.stateAt("hall", SEATS, Instant.ofEpochSecond(9))).isEmpty();
    assertThatThrownBy(() -> store.stateAt("hall", SEATS, 3)).hasMessageContaining("no revision 3");
    log.truncate("hall", 2);
    EventStore recent = store.keeping(Snapshots.NONE.replayingRemainingEvents(String.class));
    assertThatThrownBy(() -> recent.stateAt("hall", SEATS, 1)).hasMessageContaining("were removed");
    assertThat(recent.stateAt("hall", SEATS, 2)).isEqualTo(recent.state("hall", SEATS));
  }

  @Test
  void theSerializerSkipsTheCheckpointsAmongAllEvents() {
    store.handle("hall", SEATS, new Booked("1", ""));
    store.handler("mail").on(Booked.class, (event, call) -> {}).start().close();
    assertThat(log.read(Read.matching(EventQuery.ALL)).events())
        .hasSizeGreaterThan(1)
        .flatMap(BY_BOTH::read)
        .containsExactly(new Booked("1", ""));
  }
}
