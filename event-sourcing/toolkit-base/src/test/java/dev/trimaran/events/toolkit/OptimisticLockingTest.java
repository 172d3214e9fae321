package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.RetryPolicy;
import dev.trimaran.events.toolkit.decider.StreamDecision;
import dev.trimaran.events.toolkit.decider.StreamState;
import dev.trimaran.events.toolkit.decider.WrongExpectedRevisionException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OptimisticLockingTest {
  record Added(int amount) {}

  record Sum(int value) {}

  private static final Decider<Integer, Sum, Added> SUM =
      Decider.of(
          new Sum(0),
          (amount, sum) -> amount == 0 ? List.of() : List.of(new Added(amount)),
          (sum, added) -> new Sum(sum.value() + added.amount()));

  private final EventStore store =
      EventStore.over(new MemoryEventLog(), JsonEvents.of(Added.class));
  private final List<Sum> decided = new ArrayList<>();

  /** Returns a decider during whose first decision another writer does something. */
  private Decider<Integer, Sum, Added> overtakenBy(Runnable other) {
    return Decider.of(
        SUM.initial(),
        (amount, sum) -> {
          decided.add(sum);
          if (decided.size() == 1) {
            other.run();
          }
          return SUM.decide(amount, sum);
        },
        SUM::evolve);
  }

  @Test
  void returnsTheRevisionWithTheStateAndAfterACommand() {
    var saving = store.keeping(Snapshots.of(Sum.class, SnapshotPolicy.everyEvents(1)));
    assertThat(saving.load("s", SUM)).isEqualTo(new StreamState<>(new Sum(0), -1));
    store.handle("other", SUM, 9);

    assertThat(saving.handle("s", ExpectedRevision.NO_STREAM, SUM, 1))
        .isEqualTo(new StreamDecision<>(List.of(new Added(1)), new Sum(1), 1, 0));
    assertThat(saving.handle("s", ExpectedRevision.exactly(0), SUM, 2).revision()).isEqualTo(1);
    assertThat(saving.handle("s", ExpectedRevision.exactly(1), SUM, 0).revision()).isEqualTo(1);
    assertThat(saving.load("s", SUM)).isEqualTo(new StreamState<>(new Sum(3), 1));
  }

  @Test
  void rejectsAnotherRevisionBeforeDeciding() {
    var watched = overtakenBy(() -> {});
    assertThatThrownBy(() -> store.handle("s", ExpectedRevision.STREAM_EXISTS, watched, 1))
        .hasMessageStartingWith(
            "stream s has no events, but the command expects an existing stream");
    store.handle("s", SUM, 1);
    store.handle("s", SUM, 2);
    for (var stale :
        List.of(
            ExpectedRevision.NO_STREAM, ExpectedRevision.exactly(0), ExpectedRevision.exactly(2))) {
      assertThatThrownBy(() -> store.handle("s", stale, watched, 0))
          .isInstanceOfSatisfying(
              WrongExpectedRevisionException.class, e -> assertThat(e.actual()).isEqualTo(1));
    }
    assertThat(decided).isEmpty();
  }

  @Test
  void doesNotRetryACommandThatAnotherWriterHasOvertaken() {
    store.handle("s", SUM, 1);
    var once =
        store.retrying(
            new RetryPolicy(1, RetryPolicy.DEFAULT.first(), RetryPolicy.DEFAULT.longest()));
    var overtaken = overtakenBy(() -> store.handle("s", SUM, 2));

    assertThatThrownBy(() -> once.handle("s", ExpectedRevision.exactly(0), overtaken, 4))
        .isInstanceOf(WrongExpectedRevisionException.class)
        .hasMessageContaining("is at revision 1, but the command expects revision 0");
    assertThat(decided).hasSize(1);
    assertThat(store.state("s", SUM)).isEqualTo(new Sum(3));
  }

  @Test
  void retriesIfAnyExistingRevisionWillDo() {
    store.handle("s", SUM, 1);
    var overtaken = overtakenBy(() -> store.handle("s", SUM, 2));

    assertThat(store.handle("s", ExpectedRevision.STREAM_EXISTS, overtaken, 4).revision())
        .isEqualTo(2);
  }

  @Test
  void aRepeatedCommandSucceedsAfterTheStreamHasMovedOn() {
    UUID id = UUID.randomUUID();
    Runnable copyAndMore =
        () -> {
          store.handle("s", ExpectedRevision.NO_STREAM, SUM, 1, id);
          store.handle("s", SUM, 2);
        };
    store.handle("s", ExpectedRevision.NO_STREAM, overtakenBy(copyAndMore), 1, id);

    assertThat(store.handle("s", ExpectedRevision.NO_STREAM, SUM, 1, id))
        .isEqualTo(new StreamDecision<>(List.of(), new Sum(3), 1, 1));
  }

  @Test
  void aRevisionFromBeforeADeletionIsStale() {
    store.handle("s", SUM, 1);
    store.log().delete("s", ExpectedRevision.ANY);
    assertThat(store.handle("s", ExpectedRevision.NO_STREAM, SUM, 5).revision()).isEqualTo(1);

    assertThatThrownBy(() -> store.handle("s", ExpectedRevision.exactly(0), SUM, 1))
        .isInstanceOf(WrongExpectedRevisionException.class);
  }
}
