package dev.trimaran.events.toolkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a rollback, a handler receives only the events that the older release missed. */
class HandlerRollbackTest {
  sealed interface Event {
    int number();
  }

  record Billed(int number) implements Event {}

  record Paid(int number) implements Event {}

  private static final Class<Billed> OLD = Billed.class;
  private static final Class<Event> NEW = Event.class;

  private final EventStore store =
      EventStore.over(new MemoryEventLog(), JsonEvents.of(Event.class));

  private void write(String stream, Event... events) {
    store.append(stream, ExpectedRevision.ANY, List.of(events));
  }

  /** Runs a new lease holder, and returns the numbers of the events that it has handled. */
  private List<Integer> run(Class<? extends Event> followed, Integer... failing)
      throws InterruptedException {
    List<Integer> handled = new ArrayList<>();
    HandlerBuilder handler =
        store
            .handler("mail")
            .on(
                followed,
                (event, call) -> {
                  if (List.of(failing).contains(event.number())) {
                    throw new IllegalStateException("broken");
                  }
                  handled.add(event.number());
                });
    var runner =
        new WorkerRunner(
            LogWorkers.of(handler, new WorkerClock(() -> 0, InstantSource.fixed(Instant.EPOCH))));
    for (int round = 0; round < 3; round++) {
      runner.await(core -> false, Duration.ZERO);
    }
    runner.close(true);
    return handled;
  }

  @BeforeEach
  void getOneStreamStuck() throws InterruptedException {
    write("stuck", new Billed(1), new Paid(2), new Billed(3), new Paid(4), new Billed(5));
    write("other", new Paid(6));
    assertThat(run(NEW, 1)).containsExactly(6);
    write("other", new Paid(7));
  }

  @Test
  void aStuckStreamRepeatsNoEventOfOtherStreams() throws InterruptedException {
    assertThat(run(OLD, 1)).isEmpty();

    assertThat(run(NEW)).containsExactly(7, 1, 2, 3, 4, 5);
  }

  @Test
  void aResetDuringARollbackKeepsTheMissedTypes() throws InterruptedException {
    run(OLD);
    WorkerAdmin.handlers(store.log()).reset("mail");

    assertThat(run(OLD)).containsExactly(1, 3, 5);
    assertThat(run(NEW)).containsExactly(2, 4, 6, 7);
  }

  @Test
  void deliversTheEventsThatARetryHasPassedOver() throws InterruptedException {
    assertThat(run(OLD)).containsExactly(1, 3, 5);
    assertThat(run(OLD)).isEmpty();

    assertThat(run(NEW)).containsExactly(2, 4, 7);
    assertThat(run(NEW)).isEmpty();
  }

  @Test
  void aMissedEventBeforeAFailedEventRepeatsNoEventBetweenThem() throws InterruptedException {
    assertThat(run(OLD, 5)).containsExactly(1, 3);

    assertThat(run(NEW)).containsExactly(7, 2, 4, 5);
  }

  @Test
  void aMissedEventThatFailsRepeatsNoLaterEventEvenAfterAnotherRollback()
      throws InterruptedException {
    run(OLD);
    assertThat(run(NEW, 2)).containsExactly(7);
    assertThat(run(NEW, 4)).containsExactly(2);
    assertThat(run(OLD)).isEmpty();

    assertThat(run(NEW)).containsExactly(4);
  }
}
