package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.testkit.contract.Residents.Moved;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The tests for a log that implements {@link EventLog#forget}. Add them to an {@link
 * EventLogContract}.
 */
public interface ErasureContract extends LogUnderTest {
  @Test
  @DisplayName("An erasure removes the events and snapshots of one data subject")
  default void erasesTheEventsAndSnapshotsOfOneSubject() {
    EventStore store = Residents.store(log());
    long start = Samples.lastPosition(log());
    String person = Samples.fresh("Zoë \"o'Z\\");
    String home = Samples.fresh("home");
    store.handle(home, Residents.HOME, new Moved(person, "Elm Street"));
    assertThat(store.snapshot(home, Residents.HOME)).isTrue();
    store.handle(home, Residents.HOME, new Moved(person, "Ash Street"));
    assertThat(store.snapshot(home, Residents.HOME)).isTrue();
    store.handle(home, Residents.HOME, new Moved(person + "2", "Oak Street"));

    assertThat(store.forget(person)).isTrue();
    assertThat(store.forget(person)).isFalse();
    assertThat(Residents.dataAfter(log(), start)).doesNotContain("Elm Street", "Ash Street");
    store.handle(home, Residents.HOME, new Moved(person, ", Fir Street"));
    assertThat(store.state(home, Residents.HOME).all()).isEqualTo("Oak Street, Fir Street");
  }

  @Test
  @DisplayName("An erasure covers events from before the subject was declared, or names them")
  default void erasesOrNamesOlderEvents() {
    long start = Samples.lastPosition(log());
    String person = Samples.fresh("person");
    String home = Samples.fresh("home");
    EventStore earlier = Residents.store(log(), JsonEvents.of(Moved.class));
    earlier.handle(home, Residents.HOME, new Moved(person, "Elm Street"));
    earlier.handle(home, Residents.HOME, new Moved(person + "2", "Oak Street"));
    assertThat(earlier.snapshot(home, Residents.HOME)).isTrue();
    EventStore store = Residents.store(log());
    store.handle(home, Residents.HOME, new Moved(person, "Ash Street"));

    try {
      assertThat(store.forget(person)).isTrue();
      assertThat(Residents.dataAfter(log(), start)).doesNotContain("Elm Street");
      assertThat(store.state(home, Residents.HOME).all()).isEqualTo("Oak Street");
      assertThat(store.forget(person)).isFalse();
    } catch (IllegalStateException incomplete) {
      assertThat(log().eraseAs(person, List.of(start + 1))).isFalse();
      assertThat(incomplete).hasMessageContainingAll(home, "snapshot-Streets");
    }
    assertThat(Residents.dataAfter(log(), start)).doesNotContain("Ash Street");
  }

  @Test
  @DisplayName("An erased event still counts for conditions and retries")
  default void anErasedEventStillCountsForConditionsAndRetries() {
    String person = Samples.fresh("person");
    ProposedEvent event =
        Residents.store(log())
            .events()
            .write(UUID.randomUUID(), new Moved(person, "Elm Street"), EventContext.NONE);
    Append append = Append.to(person, ExpectedRevision.NO_STREAM, List.of(event));
    long position = Samples.written(log(), append).position();
    log().forget(person);

    assertThat(log().append(append))
        .isEqualTo(new AppendResult.Written(List.of(0L), position, true));
    RecordedEvent erased = Samples.stream(log(), person).getFirst();
    assertThat(Shredded.is(erased)).isTrue();
    assertThat(erased.event().tags()).containsExactly(person);
    assertThat(
            log()
                .append(
                    Samples.unless(
                        Samples.tagged(person),
                        position - 1,
                        Samples.any(person, Samples.event("Checked")))))
        .isEqualTo(new AppendResult.ConditionFailed(position));
  }

  @Test
  @DisplayName("A snapshot that races with an erasure is not stored")
  default void aSnapshotThatRacesWithAnErasureIsNotStored() {
    EventStore store = Residents.store(log());
    for (boolean startsFromSnapshot : List.of(false, true)) {
      long start = Samples.lastPosition(log());
      String person = Samples.fresh("person");
      if (startsFromSnapshot) {
        store.handle(person, Residents.HOME, new Moved(person, "Elm Street"));
        store.snapshot(person, Residents.HOME);
      }
      store.handle(person, Residents.HOME, new Moved(person, "Elm Street"));
      Runnable erasure =
          () -> {
            store.forget(person);
            store.append(
                Samples.fresh("later"),
                ExpectedRevision.ANY,
                List.of(new Moved(person, "Oak Street")));
          };
      assertThat(store.snapshot(person, Residents.home(erasure))).isFalse();
      assertThat(Residents.dataAfter(log(), start))
          .doesNotContain("Elm Street")
          .contains("Oak Street");
    }
  }
}
