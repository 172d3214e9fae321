package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.history.HistoryEntry;
import dev.trimaran.events.toolkit.history.HistoryPage;
import dev.trimaran.events.toolkit.history.Paging;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link EventStore#history} on every kind of log. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class HistoryIT {

  record Noted(int number) {}

  record Signed(String customer) {}

  record Obsolete() {}

  record Pair(int first, int second) {}

  record Counted(int number) {}

  private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

  private final LogFixture fixture;
  private final ManualClock clock = new ManualClock(START);
  private final EventLog log;

  HistoryIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    log = fixture.newLog(clock);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static List<List<Object>> pages(Function<Paging, HistoryPage> history, Paging first) {
    List<List<Object>> pages = new ArrayList<>();
    for (OptionalLong next = OptionalLong.of(first.from()); next.isPresent(); ) {
      HistoryPage page = history.apply(first.from(next.getAsLong()));
      pages.add(
          page.entries().stream()
              .map(entry ->
                  entry.event().orElseThrow() instanceof Noted(int number)
                      ? (Object) number
                      : entry.type())
              .toList());
      next = page.next();
    }
    return pages;
  }

  @Test
  void readsAStreamAndAQueryInPagesInBothDirections() {
    var untagged = EventStore.over(log, JsonEvents.of(Noted.class));
    var store =
        fixture.closing(
            EventStore.over(
                log,
                JsonEvents.of(Noted.class)
                    .tagged(Noted.class, noted -> List.of("parity:" + noted.number() % 2))));
    for (int i = 0; i < 6; i++) {
      (i < 3 ? untagged : store).append("a", ExpectedRevision.ANY, List.of(new Noted(i)));
    }
    Query even = Query.tagged("parity:0");

    assertThat(pages(paging -> store.history("a", paging), Paging.forward(3)))
        .hasToString("[[0, 1, 2], [3, 4, 5]]");
    assertThat(pages(paging -> store.history("a", paging), Paging.backward(4)))
        .hasToString("[[5, 4, 3, 2], [1, 0]]");
    assertThat(pages(paging -> store.history(even, paging), Paging.forward(2)))
        .hasToString("[[0, 2], [4]]");
    assertThat(pages(paging -> store.history(even, paging), Paging.backward(2)))
        .hasToString("[[4, 2], [0]]");
    assertThat(pages(paging -> store.history("none", paging), Paging.backward(1)))
        .hasToString("[[]]");
    log.truncate("a", 4);
    assertThat(pages(paging -> store.history("a", paging), Paging.backward(1)))
        .hasToString("[[5], [4]]");
    assertThatThrownBy(() -> Paging.forward(Paging.MAX_SIZE + 1))
        .hasMessageContaining("between 1 and 4000");
  }

  @Test
  void convertsOldEvents() {
    EventStore.over(log, JsonEvents.of(Counted.class, Obsolete.class, Pair.class))
        .append(
            "a",
            ExpectedRevision.ANY,
            List.of(new Counted(1), new Obsolete(), new Obsolete(), new Pair(2, 3)));
    var json =
        JsonEvents.of(Noted.class)
            .renamed("Counted", "Noted")
            .removed("Obsolete")
            .split(
                "Pair",
                1,
                List.of("Noted"),
                pair ->
                    Stream.of("first", "second")
                        .map(field ->
                            new VersionedEvent(
                                "Noted",
                                1,
                                pair.data().objectNode().set("number", pair.data().get(field))))
                        .toList());
    var store = EventStore.over(log, json);

    assertThat(pages(paging -> store.history("a", paging), Paging.forward(1)))
        .hasToString("[[1], [2, 3]]");
    assertThat(pages(paging -> store.history(Query.types(Noted.class), paging), Paging.backward(5)))
        .hasToString("[[3, 2, 1]]");
    assertThat(store.history("a", Paging.forward(9)).entries())
        .extracting(entry -> entry.type() + entry.revision())
        .containsExactly("Noted0", "Noted3", "Noted3");
  }

  @Test
  void marksAnErasedEventAndKeepsItsTimeAndMetadata() {
    var json = JsonEvents.of(Signed.class).subject(Signed.class, Signed::customer);
    var store = EventStore.over(log, json);
    Metadata.NONE
        .with("user", "u7")
        .call(() ->
            store.append("a", ExpectedRevision.ANY, List.of(new Signed("ann"), new Signed("bob"))));
    store.forget("ann");

    List<HistoryEntry> entries = store.history("a", Paging.forward(5)).entries();
    long position = entries.getFirst().position();
    assertThat(entries)
        .containsExactly(
            new HistoryEntry(
                "Signed", Optional.empty(), true, START, "a", 0, position, Map.of("user", "u7")),
            new HistoryEntry(
                "Signed",
                Optional.of(new Signed("bob")),
                false,
                START,
                "a",
                1,
                position + 1,
                Map.of("user", "u7")));
    HistoryEntry replaced =
        EventStore.over(log, json.forgotten(Signed.class, _ -> new Signed("?")))
            .history("a", Paging.forward(1))
            .entries()
            .getFirst();
    assertThat(replaced.erased()).isTrue();
    assertThat(replaced.event()).hasValue(new Signed("?"));
  }
}
