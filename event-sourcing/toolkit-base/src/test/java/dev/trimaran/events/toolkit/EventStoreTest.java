package dev.trimaran.events.toolkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.decider.ConflictException;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Decision;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.decider.RetryPolicy;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Commands are decided on all earlier events, even with concurrent writers. */
class EventStoreTest {

  sealed interface Seating {
    record Booked(String show, int seat) implements Seating {}
  }

  record Book(String show, int seat) {}

  /** State: how many seats are taken. */
  private static final Decider<Book, Integer, Seating> SEATS =
      Decider.of(
          0,
          (book, taken) ->
              taken < 5 ? List.of(new Seating.Booked(book.show(), book.seat())) : List.of(),
          (taken, seating) -> taken + 1);

  private final EventStore store =
      EventStore.over(
          new MemoryEventLog(),
          JsonEvents.of(Seating.class)
              .tagged(Seating.Booked.class, booked -> List.of("show:" + booked.show())));

  @Test
  void decidesACommandOnTheStateFromEarlierEvents() {
    Decision<Integer, Seating> first = store.handle("show-1", SEATS, new Book("1", 7));
    Decision<Integer, Seating> second = store.handle("show-1", SEATS, new Book("1", 8));

    assertThat(first).isEqualTo(new Decision<>(List.of(new Seating.Booked("1", 7)), 1, 0));
    assertThat(second.state()).isEqualTo(2);
    assertThat(store.read("show-1"))
        .containsExactly(new Seating.Booked("1", 7), new Seating.Booked("1", 8));
  }

  @Test
  void executesADuplicateCommandOnce() {
    UUID id = UUID.randomUUID();

    store.handle("show-1", SEATS, new Book("1", 7), id);
    store.handle("show-1", SEATS, new Book("1", 8));
    Decision<Integer, Seating> again = store.handle("show-1", SEATS, new Book("1", 7), id);

    assertThat(again.events()).isEmpty();
    assertThat(again.state()).isEqualTo(2);
  }

  @Test
  void concurrentCommandsAreDecidedOneAfterTheOther() throws Exception {
    book(seat -> () -> store.handle("show-1", SEATS, new Book("1", seat)));
    assertThat(store.state("show-1", SEATS)).isEqualTo(5);
  }

  @Test
  void aTagQuerySerializesConcurrentDecisions() throws Exception {
    Query show = Query.types(Seating.class).tags("show:1");
    book(seat -> () -> store.decide(show, SEATS, new Book("1", seat)));
    assertThat(store.state("show-1", SEATS)).isEqualTo(5);
  }

  private interface Booking {
    Callable<?> of(int seat);
  }

  private static void book(Booking booking) throws Exception {
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> all = new ArrayList<>();
      for (int seat = 0; seat < 50; seat++) {
        all.add(threads.submit(booking.of(seat)));
      }
      for (Future<?> one : all) {
        one.get();
      }
    }
  }

  @Test
  void throwsAConflictIfRetriesAreDisabled() {
    var rival =
        Decider.<Book, Integer, Seating>of(
            0,
            (book, _) -> {
              var faster = new Seating.Booked(book.show(), 0);
              store.append("show-1", ExpectedRevision.ANY, List.of(faster));
              return List.of(new Seating.Booked(book.show(), book.seat()));
            },
            (taken, seating) -> taken + 1);

    assertThatThrownBy(
            () -> store.retrying(RetryPolicy.NONE).handle("show-1", rival, new Book("1", 7)))
        .isInstanceOf(ConflictException.class)
        .hasMessageContaining("stream show-1 was modified concurrently during each of 1 attempts");
  }

  @Test
  void anEmptyQuerySerializesConcurrentDecisions() throws Exception {
    var everything = new Query(List.of());
    book(seat -> () -> store.decide(everything, SEATS, new Book("1", seat)));
    assertThat(store.state("show-1", SEATS)).isEqualTo(5);
  }

  sealed interface Door {
    record Entered() implements Door {}

    record Left() implements Door {}
  }

  @Test
  void aQueryMatchesTheUpcastTypeOfAnEvent() {
    JsonEvents events =
        JsonEvents.of(Door.class)
            .split(
                "Passed",
                1,
                List.of("Entered", "Left"),
                old -> {
                  String now = old.data().path("out").asBoolean() ? "Left" : "Entered";
                  return List.of(new VersionedEvent(now, 1, old.data()));
                });
    var log = new MemoryEventLog();
    for (String data : List.of("{\"out\":false}", "{\"out\":true}")) {
      var passed =
          new ProposedEvent(
              UUID.randomUUID(),
              "Passed",
              ContentType.JSON,
              data.getBytes(StandardCharsets.UTF_8),
              new byte[0],
              List.of());
      log.append(Append.to("door", ExpectedRevision.ANY, List.of(passed)));
    }
    var entries =
        Decider.<String, Integer, Door>of(0, (_, _) -> List.of(), (entered, door) -> entered + 1);

    Query entered = Query.types(Door.Entered.class);
    assertThat(EventStore.over(log, events).decide(entered, entries, "count").state()).isEqualTo(1);
  }

  // ---- context

  @Test
  void theEventsOfOneCommandShareACorrelationId() {
    var pair =
        Decider.<Book, Integer, Seating>of(
            0,
            (book, _) ->
                List.of(
                    new Seating.Booked(book.show(), book.seat()),
                    new Seating.Booked(book.show(), book.seat() + 1)),
            (taken, seating) -> taken + 1);
    store.handle("show-1", pair, new Book("1", 7));
    List<RecordedEvent> both = store.log().read(Read.stream("show-1")).events();
    assertThat(both)
        .extracting(event -> store.events().contextOf(event).correlationId())
        .containsOnly(Optional.of(both.getFirst().id().toString()));
  }

  @Test
  void keepsOnlyAValidTraceParent() {
    String trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    assertThat(EventContext.NONE.withTraceParent(trace).traceParent()).contains(trace);
    for (String invalid :
        List.of(
            "", "00-1-2-01", trace.replace("00-4", "ff-4"), trace.replaceAll("-00f.*-", "-0-"))) {
      assertThat(EventContext.NONE.withTraceParent(invalid)).isEqualTo(EventContext.NONE);
    }
  }

  @Test
  void aCommandHandlerWorksWithoutAStore() {
    var handler = new CommandHandler(store.log(), store.events(), RetryPolicy.NONE);
    assertThat(handler.handle("show-1", SEATS, new Book("1", 7), null).state()).isEqualTo(1);
    assertThat(handler.keep("show-1", SEATS)).as("saved a snapshot").isFalse();
    assertThat(store.read("show-1")).containsExactly(new Seating.Booked("1", 7));
  }

  @Test
  void closingTheStoreClosesItsLog() {
    var closes = new AtomicInteger();
    var log =
        new ForwardingEventLog(store.log()) {
          @Override
          public void close() {
            closes.incrementAndGet();
          }
        };
    EventStore.over(log, store.events()).close();
    assertThat(closes).hasValue(1);
  }
}
