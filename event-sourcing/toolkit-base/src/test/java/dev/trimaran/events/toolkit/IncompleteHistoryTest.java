package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.SerializationException;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A decision fails if it cannot see all its events, until the application says what that means. */
class IncompleteHistoryTest {
  sealed interface Event {
    String guest();
  }

  record Reserved(String guest, String room) implements Event {}

  record Greeted(String guest) implements Event {}

  private static final Decider<Reserved, Integer, Reserved> ROOM =
      Decider.of(0, (wanted, count) -> List.of(wanted), (count, event) -> count + 1);
  private static final Reserved ANN = new Reserved("ann", "1");
  private static final JsonEvents PLAIN = JsonEvents.of(Event.class);
  private static final JsonEvents PERSONAL =
      PLAIN
          .subject(Reserved.class, Reserved::guest)
          .tagged(Reserved.class, e -> List.of("room:" + e.room()));

  private final MemoryEventLog log = new MemoryEventLog();

  private EventStore store(JsonEvents events) {
    return EventStore.over(log, events)
        .keeping(Snapshots.of(Integer.class, SnapshotPolicy.EXPLICIT));
  }

  @Test
  void failsOnAnErasedEventUntilAReplacementOrASkipIsDeclared() {
    EventStore store = store(PERSONAL);
    store.handle("room-1", ROOM, ANN);
    store.forget("ann");
    List<Runnable> decisions =
        List.of(
            () -> store.handle("room-1", ROOM, ANN),
            () -> store.stateAt("room-1", ROOM, 0),
            () -> store.decide(Query.tagged("room:1"), ROOM, ANN));
    for (Runnable decision : decisions) {
      assertThatThrownBy(decision::run)
          .isInstanceOf(SerializationException.class)
          .hasMessageContainingAll(
              "room-1", ".forgotten(Reserved.class, ", ".skippingForgotten(Reserved.class)");
    }
    assertThat(store(PERSONAL.forgotten(Reserved.class, _ -> ANN)).state("room-1", ROOM)).isOne();
    assertThat(store(PERSONAL.skippingForgotten(Event.class)).state("room-1", ROOM)).isZero();
    assertThat(store(JsonEvents.of(Greeted.class).removed("Reserved")).state("room-1", ROOM))
        .isZero();
  }

  @Test
  void usesASnapshotThatSkippedAnErasedEventOnlyIfTheSkipIsDeclared() {
    EventStore skipping = store(PERSONAL.skippingForgotten(Reserved.class));
    skipping.handle("room-1", ROOM, ANN);
    skipping.forget("ann");
    assertThat(skipping.snapshot("room-1", ROOM)).isTrue();
    assertThatThrownBy(() -> store(PERSONAL).state("room-1", ROOM)).hasMessageContaining("erased");
  }

  @Test
  void readsEventsThatNameTheirSubjectOnlyForTheFirstErasure() {
    store(PLAIN).append("old", ExpectedRevision.ANY, List.of(ANN, new Reserved("bob", "1")));
    var read = new AtomicInteger();
    var counting =
        (EventLog)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {EventLog.class},
                (_, method, arguments) -> {
                  Object result = method.invoke(log, arguments);
                  read.addAndGet(result instanceof Page page ? page.events().size() : 0);
                  return result;
                });
    EventStore store = EventStore.over(counting, PERSONAL);
    for (int i = 0; i < 5000; i++) {
      store.append("new", ExpectedRevision.ANY, List.of(new Reserved("eve", "2")));
    }
    assertThat(store.forget("ann")).isTrue();
    store(PLAIN).append("late", ExpectedRevision.ANY, List.of(new Reserved("bob", "3")));
    read.set(0);
    assertThat(store.forget("bob")).isTrue();
    assertThat(read.get()).isLessThan(1100);
    assertThat(store.read("old")).isEmpty();
    assertThat(store.read("late")).isEmpty();
    assertThat(log.read(Read.stream("new")).events().getFirst().event().data()).isNotEmpty();
  }

  @Test
  void reportsAnOlderEventWhoseSubjectCannotBeComputed() {
    store(PLAIN).append("old", ExpectedRevision.ANY, List.of(new Reserved("", "1"), ANN));
    EventStore store = store(PLAIN.subject(Reserved.class, event -> event.guest().substring(0, 3)));
    assertThatThrownBy(() -> store.forget("ann")).hasMessageContaining("may be incomplete");
    assertThat(store.read("old")).hasSize(1);
  }

  @Test
  void rejectsASubjectThatWouldReplaceAnother() {
    assertThatThrownBy(() -> PERSONAL.subject(Event.class, _ -> null))
        .hasMessageContainingAll("subject(Event.class)", "subject(Reserved.class)");
    JsonEvents overridden =
        PLAIN.subject(Event.class, _ -> "all").subject(Reserved.class, _ -> "b");
    store(overridden).handle("room-1", ROOM, ANN);
    assertThat(store(overridden).forget("b")).isTrue();
  }

  @Test
  void failsOnAStreamThatWasTruncatedWithoutASnapshot() {
    for (EventStore store : List.of(store(PLAIN), EventStore.over(log, PLAIN))) {
      log.delete("room-1", ExpectedRevision.ANY);
      store.handle("room-1", ROOM, ANN);
      long last = store.handle("room-1", ExpectedRevision.ANY, ROOM, ANN).revision();
      assertThat(store.state("room-1", ROOM)).isEqualTo(2);
      log.truncate("room-1", last);
      assertThatThrownBy(() -> store.handle("room-1", ROOM, ANN))
          .isInstanceOf(UnusableSnapshotException.class)
          .hasMessageContainingAll("room-1", "replayingRemainingEvents(Integer.class)");
      EventStore declared = store.keeping(Snapshots.NONE.replayingRemainingEvents(Integer.class));
      assertThat(declared.state("room-1", ROOM)).isOne();
      assertThat(declared.stateAt("room-1", ROOM, last)).isOne();
    }
  }

  @Test
  void addsUpTheTagsOfAllFunctions() {
    EventStore store = store(PERSONAL.tagged(Event.class, e -> List.of("guest:" + e.guest())));
    store.decide(Query.tagged("room:1"), ROOM, ANN);
    assertThat(store.state(Query.tagged("room:1", "guest:ann"), ROOM)).isOne();
    assertThat(store.read("guest-ann")).containsExactly(ANN);
  }

  @Test
  void rejectsAQueryForTagsThatItsClassesCannotHave() {
    assertThatThrownBy(() -> store(PLAIN).decide(Query.tagged("room:1"), ROOM, ANN))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("JsonEvents.tagged(");
    Query both = Query.types(Reserved.class, Greeted.class).tags("room:1");
    assertThatThrownBy(() -> store(PERSONAL).state(both, ROOM))
        .hasMessageContaining("tagged(Greeted.class");
    assertThat(store(PERSONAL).state(Query.types(Event.class).tags("room:1"), ROOM)).isZero();
    assertThat(store(PLAIN).state(Query.types(Reserved.class), ROOM)).isZero();
  }

  @Test
  void namesTheStreamOfAnEventThatTheDeciderCannotApply() {
    EventStore store = store(PLAIN);
    store.append("room-1", ExpectedRevision.ANY, List.of(ANN, new Greeted("ann")));
    assertThatThrownBy(() -> store.handle("room-1", ROOM, ANN))
        .isInstanceOf(SerializationException.class)
        .hasMessageContaining("event 1 (Greeted) of stream room-1");
    assertThat(store.stateAt("room-1", ROOM, 0)).isOne();
  }
}
