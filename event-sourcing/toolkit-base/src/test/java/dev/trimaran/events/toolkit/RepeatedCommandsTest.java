package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A result has only the events that its call has written, and each event has its own ID. */
class RepeatedCommandsTest {
  record Reserved(String room, String guest) {}

  private static final Decider<List<Reserved>, Integer, Reserved> COUNT =
      Decider.of(0, (events, count) -> events, (count, event) -> count + 1);
  private static final List<Reserved> ANN = List.of(new Reserved("1", "ann"));

  private final UUID id = UUID.randomUUID();
  private final EventStore store =
      EventStore.over(
              new MemoryEventLog(),
              JsonEvents.of(Reserved.class)
                  .tagged(Reserved.class, e -> List.of("guest:" + e.guest(), "room:" + e.room())))
          .keeping(Snapshots.of(Integer.class, SnapshotPolicy.EXPLICIT));

  private List<UUID> storedIds() {
    return store.log().read(Read.matching(EventQuery.ALL)).events().stream()
        .filter(event -> event.type().equals("Reserved"))
        .map(RecordedEvent::id)
        .toList();
  }

  @Test
  void returnsNoEventsIfAnIdIsReusedWithAnotherQuery() {
    store.decide(Query.tagged("room:1"), COUNT, ANN, id);
    for (int count : List.of(1, 2)) {
      var other = IntStream.range(0, count).mapToObj(_ -> new Reserved("2", "ann")).toList();
      var decision = store.decide(Query.tagged("room:2"), COUNT, other, id);
      assertThat(decision.events()).isEmpty();
      assertThat(decision.state()).isZero();
    }
    assertThat(storedIds()).hasSize(1);
  }

  @Test
  void returnsNoEventsIfACommandIsRepeatedAfterADeletion() {
    store.handle("room-1", COUNT, ANN, id);
    store.log().delete("room-1", ExpectedRevision.ANY);
    var decision = store.handle("room-1", ExpectedRevision.ANY, COUNT, ANN, id);
    assertThat(decision.events()).isEmpty();
    assertThat(decision.state()).isZero();
    assertThat(decision.revision()).isEqualTo(-1);
    assertThat(store.handle("room-1", COUNT, ANN, UUID.randomUUID()).events()).isEqualTo(ANN);
  }

  @Test
  void givesTheEventsOfOneIdInSeveralStreamsDifferentIds() {
    for (int repetition = 0; repetition < 2; repetition++) {
      store.decide(Query.tagged("room:2"), COUNT, List.of(new Reserved("2", "bob")), id);
      store.decide(Query.tagged("room:3"), COUNT, List.of(new Reserved("3", "eve")), id);
      store.handle("east", COUNT, ANN, id);
      store.handle("west", COUNT, ANN, id);
    }
    assertThat(storedIds()).hasSize(4).doesNotHaveDuplicates().allMatch(id -> id.version() == 3);
  }

  @Test
  void recognizesEventsWhoseIdsDoNotDependOnTheStream() {
    var event = store.events().write(EventIds.of(id, 0), ANN.getFirst(), EventContext.NONE);
    store.log().append(Append.to("room-1", ExpectedRevision.ANY, List.of(event)));
    store.handle("room-1", COUNT, ANN);
    assertThat(store.handle("room-1", COUNT, ANN, id).events()).isEmpty();
    assertThat(store.decide(Query.tagged("room:1"), COUNT, ANN, id).events()).isEmpty();
    assertThat(store.snapshot("room-1", COUNT)).isTrue();
    assertThat(store.handle("room-1", COUNT, ANN, id).events()).isEmpty();
  }
}
