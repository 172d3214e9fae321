package dev.trimaran.events.toolkit.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PersonalDataTest {
  record Registered(String customer, String email) {}

  record Billed(String customer) {}

  private static final String EMAIL = "ada@example.test";
  private static final JsonEvents UNDECLARED = JsonEvents.of(Registered.class, Billed.class);
  private static final JsonEvents EVENTS =
      UNDECLARED.subject(Registered.class, Registered::customer);

  private final MemoryEventLog memory = new MemoryEventLog();
  private final EventStore store = EventStore.over(memory, EVENTS);
  private long nowMs;
  private int reads;
  private int eventsRead;
  private boolean isDown;
  private final WorkerClock clock = new WorkerClock(() -> nowMs, InstantSource.system());
  private final EventLog log =
      new ForwardingEventLog(memory) {
        @Override
        public Page read(Read read) {
          if (isDown) {
            throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "down");
          }
          Page page = super.read(read);
          reads++;
          eventsRead += page.events().size();
          return page;
        }
      };
  private final PersonalData data =
      new PersonalData(log, List.of("Registered", "Billed"), false, clock);

  private List<RecordedEvent> page(int size, IntFunction<Object> event) {
    store.append("a", ExpectedRevision.ANY, IntStream.range(0, size).mapToObj(event).toList());
    List<RecordedEvent> events = memory.read(Read.stream("a")).events();
    data.held().add(events, nowMs);
    return events;
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "2, 8", "50, 110", "2000, 1000"})
  void rereadsInProportionToTheDeliveries(int callMs, int maxReads) {
    for (RecordedEvent event : page(1_000, i -> new Registered("c" + i, EMAIL))) {
      assertThat(data.held().current(event)).isSameAs(event);
      nowMs += callMs;
    }
    assertThat(reads).isLessThanOrEqualTo(maxReads);
    assertThat(eventsRead).isLessThanOrEqualTo(4_000);
  }

  @Test
  void neverRereadsAnEventWithoutASubject() {
    RecordedEvent event = page(1, i -> new Billed("c")).getFirst();
    nowMs += 60_000;
    assertThat(data.held().current(event)).isSameAs(event);
    assertThat(reads).isZero();
  }

  @Test
  void distinguishesAnErasureFromADeletionAndFromLaterDataOfTheSubject() {
    page(2, i -> new Registered("c" + i, EMAIL));
    List<RecordedEvent> held = new ArrayList<>(memory.read(Read.stream("a")).events());
    store.forget("c0");
    store.append("a", ExpectedRevision.ANY, List.of(new Registered("c0", EMAIL)));
    held.add(memory.read(Read.stream("a")).events().getLast());
    memory.delete("a", ExpectedRevision.ANY);
    nowMs += 1_000;
    assertThat(held)
        .map(event -> Shredded.is(data.held().current(event)))
        .containsExactly(true, false, false);
  }

  @Test
  void storesMessagesOnlyUntilASubjectAppears() {
    var failure = new IllegalStateException(EMAIL, new SQLException(EMAIL, "22001"));
    assertThat(data.describe(failure, 500)).contains(EMAIL);
    assertThat(data.revise(failure.toString(), 0)).contains(EMAIL);
    page(1, i -> new Registered("c", EMAIL));
    String text = data.describe(failure, 500);
    assertThat(text)
        .doesNotContain(EMAIL)
        .contains("java.lang.IllegalStateException", "PersonalDataTest.java:", "SQLSTATE 22001");
    assertThat(data.revise(text, 0)).isEqualTo(text);
    assertThat(data.revise(data.describe(new ProcessLimitException("raise it"), 500), 0))
        .endsWith("raise it");
  }

  @Test
  void findsSubjectsThatTheWorkerHasNeitherDeclaredNorRead() {
    store.append("a", ExpectedRevision.ANY, List.of(new Registered("c", EMAIL)));
    store.append("a", ExpectedRevision.ANY, Collections.nCopies(100, new Billed("c")));
    store.forget("c");
    assertThat(data.describe(new IllegalStateException(EMAIL), 500)).doesNotContain(EMAIL);
    assertThat(data.revise("org.shop.Invalid: " + EMAIL, 50))
        .isEqualTo("org.shop.Invalid: " + FailureText.REDACTED);
    assertThat(data.revise("Ada: no such name", 50)).isEqualTo(FailureText.REDACTED);
  }

  @Test
  void omitsTheMessageIfTheLogCannotBeExamined() {
    isDown = true;
    assertThat(data.describe(new IllegalStateException(EMAIL), 500)).doesNotContain(EMAIL);
  }
}
