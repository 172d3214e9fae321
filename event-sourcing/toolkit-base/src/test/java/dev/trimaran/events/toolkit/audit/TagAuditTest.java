package dev.trimaran.events.toolkit.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TagAuditTest {
  record Booked(int seat, String guest) {}

  private static final int EVENTS = 3_000;
  private static final int FEW_EVENTS = 1_100;
  private static final int SAMPLE = 400;
  private static final JsonEvents OLD =
      JsonEvents.of(Booked.class).tagged(Booked.class, e -> List.of("seat:" + e.seat()));
  private static final JsonEvents NEW =
      OLD.tagged(
          Booked.class,
          e ->
              e.guest().isEmpty()
                  ? List.of("seat:" + e.seat())
                  : List.of("seat:" + e.seat(), "guest:" + e.guest()));

  private final AtomicLong eventsRead = new AtomicLong();
  private final AtomicLong nanos = new AtomicLong();
  private MemoryEventLog memory = new MemoryEventLog();
  private EventLogException.@Nullable Kind appendFailure;
  private Consumer<Read> beforeRead = read -> {};
  private final EventLog log =
      new ForwardingEventLog(memory) {
        @Override
        public Page read(Read read) {
          beforeRead.accept(read);
          Page page = memory.read(read);
          eventsRead.addAndGet(page.events().size());
          return page;
        }

        @Override
        public AppendResult append(Append append) {
          if (appendFailure != null) {
            throw new EventLogException(appendFailure, "injected");
          }
          return memory.append(append);
        }
      };

  /** Returns an audit whose background steps the test runs itself. */
  private TagAudit start(JsonEvents events) {
    var audit = new TagAudit(log, events, nanos::get);
    audit.close();
    return audit;
  }

  private void write(JsonEvents events, int from, int to, IntFunction<String> guest) {
    EventStore.over(memory, events)
        .append(
            "hall",
            ExpectedRevision.ANY,
            IntStream.range(from, to)
                .mapToObj(seat -> new Booked(seat, guest.apply(seat)))
                .toList());
  }

  private void writeGuests(int count) {
    write(OLD, 0, count, seat -> "g" + seat);
  }

  private void writeOnlyAnn(int count, int annsSeat) {
    write(OLD, 0, count, seat -> seat == annsSeat ? "ann" : "");
  }

  private List<Long> seats(TagAudit audit, String... tags) {
    return seats(audit, log, tags);
  }

  /** An event's revision is its seat. */
  private static List<Long> seats(TagAudit audit, EventLog view, String... tags) {
    EventQuery query = Query.tagged(tags).in(OLD);
    return all(audit.complete(view, query), query).stream().map(RecordedEvent::revision).toList();
  }

  private static List<RecordedEvent> all(EventLog log, EventQuery query) {
    Page page = log.read(Read.matching(query));
    List<RecordedEvent> events = new ArrayList<>(page.events());
    while (!page.end()) {
      page = log.read(Read.matching(query).from(page.next()));
      events.addAll(page.events());
    }
    return events;
  }

  private List<RecordedEvent> stored() {
    return all(memory, EventQuery.ALL);
  }

  private static MemoryEventLog copy(List<RecordedEvent> events) {
    var copy = new MemoryEventLog();
    events.forEach(event ->
        copy.append(Append.to(event.stream(), ExpectedRevision.ANY, List.of(event.event()))));
    return copy;
  }

  private void assertFinds(TagAudit audit, String tag, long seat, int maxEvents) {
    eventsRead.set(0);
    assertThat(seats(audit, tag)).containsExactly(seat);
    assertThat(eventsRead.get()).isLessThanOrEqualTo(maxEvents);
  }

  private static void finish(TagAudit audit) {
    boolean hasWork;
    do {
      hasWork = audit.finishPage();
    } while (hasWork);
  }

  @Test
  void aSmallLogGetsNoRecordsAndNoThreads() {
    writeGuests(999);
    var audit = new TagAudit(log, NEW, nanos::get);
    assertFinds(audit, "guest:g7", 7, 1_010);
    assertFinds(audit, "guest:g8", 8, 5);
    assertThat(audit.hasThreads()).isFalse();
    assertThat(stored()).hasSize(999);
  }

  @Test
  void theRecordsContainNoTagsAndTheSerializerSkipsThem() {
    writeGuests(FEW_EVENTS);
    seats(start(NEW), "seat:1");
    assertThat(stored().stream().skip(FEW_EVENTS))
        .isNotEmpty()
        .allSatisfy(record -> {
          assertThat(OLD.read(record)).isEmpty();
          assertThat(
                  new String(record.event().data(), StandardCharsets.UTF_8) + record.event().tags())
              .doesNotContain("guest");
        });
  }

  @Test
  void aNewVersionFindsATagThatTheSampleMisses() {
    writeOnlyAnn(EVENTS, 2_345);
    seats(start(OLD), "seat:1");
    assertFinds(start(NEW.tagVersion(2)), "guest:ann", 2_345, EVENTS + SAMPLE);
    assertFinds(start(NEW.tagVersion(2)), "guest:ann", 2_345, SAMPLE);
    assertFinds(start(OLD), "seat:1", 1, SAMPLE);
    assertThatThrownBy(() -> NEW.tagVersion(0)).hasMessageContaining("at least 1");
  }

  @Test
  void aNewVersionReusesTheIndex() {
    writeGuests(FEW_EVENTS);
    seats(start(NEW), "seat:1");
    long last = memory.read(Read.stream(TagIndex.STREAM)).last();
    assertFinds(start(NEW.tagVersion(2)), "guest:g7", 7, FEW_EVENTS + SAMPLE);
    assertThat(memory.read(Read.stream(TagIndex.STREAM)).last()).isEqualTo(last);
  }

  @Test
  void samplingFindsNewValuesOfAKnownKindOfTag() {
    writeGuests(EVENTS);
    seats(start(NEW), "seat:1");
    JsonEvents both =
        OLD.tagged(Booked.class, e -> List.of("guest:" + e.guest(), "guest:#" + e.seat()));
    assertFinds(start(both), "guest:#2345", 2_345, 2 * EVENTS);
    assertFinds(start(both), "guest:#2346", 2_346, SAMPLE);
  }

  @Test
  void aNewKindOfTagInANewEventRestartsTheAudit() {
    writeOnlyAnn(EVENTS, 2_345);
    seats(start(OLD), "seat:1");
    write(OLD, EVENTS, EVENTS + 1, seat -> "bob");
    assertFinds(start(NEW), "guest:ann", 2_345, EVENTS + SAMPLE);
  }

  @Test
  void theReviewContinuesFromItsStoredCursor() {
    writeOnlyAnn(EVENTS, 2_345);
    seats(start(OLD), "seat:1");
    for (int page = 0; page < 3; page++) {
      TagAudit audit = start(NEW);
      assertThat(seats(audit, "guest:ann")).isEmpty();
      audit.reviewPage();
      finish(audit);
    }
    assertFinds(start(NEW), "guest:ann", 2_345, SAMPLE);
  }

  @Test
  void anIdleReviewWritesNothingAndStopsAfterOneRound() {
    writeGuests(EVENTS);
    seats(start(NEW), "seat:1");
    TagAudit audit = start(NEW);
    seats(audit, "seat:1");
    assertThat(audit.reviewPage()).isTrue();
    int size = stored().size();
    IntStream.range(0, 3).forEach(page -> audit.reviewPage());
    assertThat(audit.reviewPage()).isFalse();
    assertThat(stored()).hasSize(size);
  }

  @Test
  void closingStopsTheReview() {
    writeGuests(FEW_EVENTS);
    seats(start(OLD), "seat:1");
    var audit = new TagAudit(log, OLD, nanos::get);
    seats(audit, "seat:1");
    assertThat(audit.hasThreads()).isTrue();
    audit.close();
    Await.until("the thread has exited", () -> !audit.hasThreads());
  }

  @Test
  void twoReleasesWithOneVersionKeepSeparateResults() {
    writeGuests(EVENTS);
    seats(start(OLD), "seat:1");
    assertFinds(start(NEW), "guest:g2345", 2_345, 2 * EVENTS);
    for (int from = EVENTS; from < 2 * EVENTS; from += 1_000) {
      int rare = from + 567;
      write(OLD, from, from + 1_000, seat -> seat == rare ? "g" + seat : "");
      assertFinds(start(OLD), "seat:1", 1, 1_000 + SAMPLE);
      assertFinds(start(NEW), "guest:g" + rare, rare, 1_000 + SAMPLE);
    }
  }

  @Test
  void concurrentDecisionsShareOneLogScan() throws Exception {
    writeGuests(EVENTS);
    TagAudit audit = start(NEW);
    Callable<List<Long>> decision = () -> seats(audit, "guest:g2999");
    try (var threads = Executors.newFixedThreadPool(8)) {
      for (var result : threads.invokeAll(Collections.nCopies(8, decision))) {
        assertThat(result.get()).containsExactly(2_999L);
      }
    }
    assertThat(eventsRead.get()).isLessThan(2 * EVENTS);
  }

  @Test
  void aTransactionTakesOverFromAThreadThatWaitsForItsConnection() {
    writeGuests(FEW_EVENTS);
    TagAudit audit = start(NEW);
    beforeRead =
        read -> {
          if (read.selection() instanceof Selection.Stream) {
            beforeRead = later -> {};
            assertThat(CompletableFuture.supplyAsync(() -> seats(audit, memory, "guest:g7")).join())
                .containsExactly(7L);
          }
        };
    assertFinds(audit, "guest:g8", 8, SAMPLE);
  }

  @Test
  void aTransactionRollbackDoesNotRescanTheLog() {
    writeGuests(FEW_EVENTS);
    MemoryEventLog transaction = copy(stored());
    EventStore.over(transaction, NEW)
        .append("box", ExpectedRevision.ANY, List.of(new Booked(0, "bob")));
    TagAudit audit = start(NEW);
    assertThat(seats(audit, transaction, "guest:bob")).hasSize(1);
    write(OLD, FEW_EVENTS, FEW_EVENTS + 1, seat -> "ann");
    assertFinds(audit, "guest:ann", FEW_EVENTS, 130);
  }

  @Test
  void withoutPermissionEachDecisionAuditsOnePage() {
    writeOnlyAnn(13_000, 11_500);
    appendFailure = EventLogException.Kind.DENIED;
    TagAudit audit = start(NEW);
    assertFinds(audit, "seat:1", 1, 10_000 + SAMPLE);
    assertFinds(audit, "seat:1", 1, 1_010);
    assertFinds(audit, "guest:ann", 11_500, 2_010);
  }

  @Test
  void aSlowScanWithoutLateTagsFinishesInTheBackground() {
    writeGuests(11_000);
    beforeRead = read -> nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
    TagAudit audit = start(OLD);
    assertFinds(audit, "seat:1", 1, 10_000 + SAMPLE);
    finish(audit);
    assertFinds(start(OLD), "seat:1", 1, SAMPLE);
  }

  @Test
  void entriesThatOverflowDuringAnOutageAreIndexedAfterward() {
    writeGuests(EVENTS);
    int tags = AuditFindings.MAX_PENDING / 2_000 + 1;
    JsonEvents many =
        OLD.tagged(
            Booked.class,
            e -> IntStream.range(0, tags).mapToObj(i -> "guest:" + i + e.guest()).toList());
    appendFailure = EventLogException.Kind.UNAVAILABLE;
    TagAudit audit = start(many);
    assertThat(seats(audit, "guest:0g7")).containsExactly(7L);
    assertThat(audit.upTo(log, 0).gap()).isNotNull();
    appendFailure = null;
    nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
    finish(audit);
    assertFinds(audit, "guest:0g7", 7, 10);
    assertFinds(start(many), "guest:0g1999", 1_999, EVENTS / 2);
  }

  @Test
  void returnsMoreMatchesThanADecisionKeepsInMemory() {
    int count = FEW_EVENTS;
    write(NEW, 0, 10, seat -> "ann");
    write(OLD, 10, count - 10, seat -> "ann");
    write(NEW, count - 10, count, seat -> "ann");
    TagAudit audit = start(NEW);
    EventQuery query = Query.tagged("guest:ann").in(OLD);
    var retagged = new RetaggedLog(log, query, new Tagging(NEW, NEW.taggedTypes()), audit, 500);
    assertThat(all(retagged, query))
        .map(RecordedEvent::revision)
        .isEqualTo(IntStream.range(0, count).asLongStream().boxed().toList());
    eventsRead.set(0);
    assertThat(seats(audit, "guest:ann", "seat:77")).containsExactly(77L);
    assertThat(eventsRead.get()).isLessThan(30);
  }

  @Test
  void rebuildsAnIndexThatWasLostOrDeleted() {
    writeGuests(EVENTS);
    TagAudit audit = start(NEW);
    seats(audit, "seat:1");
    memory = copy(stored().subList(0, EVENTS));
    write(OLD, EVENTS, EVENTS + 500, seat -> "g" + seat);
    assertThat(seats(audit, "guest:g3001")).containsExactly(3_001L);
    assertThat(seats(audit, "guest:g7")).containsExactly(7L);
    memory.delete(TagIndex.STREAM, ExpectedRevision.ANY);
    assertThat(seats(audit, "guest:g7")).containsExactly(7L);
    assertThat(seats(audit, "guest:g8")).containsExactly(8L);
    memory.scavenge();
    assertFinds(start(NEW), "guest:g9", 9, SAMPLE);
  }

  @Test
  void anImportThatChangesPositionsCausesOneLogScan() {
    EventStore.over(memory, OLD)
        .append("omitted", ExpectedRevision.ANY, List.of(new Booked(-1, "")));
    writeOnlyAnn(EVENTS, 2_345);
    seats(start(NEW), "seat:1");
    memory = copy(stored().stream().skip(1).toList());
    assertFinds(start(NEW), "guest:ann", 2_345, EVENTS + SAMPLE);
    assertFinds(start(NEW), "guest:ann", 2_345, SAMPLE);
  }

  @Test
  void anErasureCausesNoRescanAndTheReplacementEventKeepsALateTag() {
    JsonEvents untagged = JsonEvents.of(Booked.class).subject(Booked.class, Booked::guest);
    write(untagged, 0, FEW_EVENTS, seat -> "g" + seat);
    JsonEvents replacing =
        NEW.forgotten(Booked.class, erased -> new Booked((int) erased.revision(), "nobody"));
    seats(start(replacing), "seat:1");
    memory.forget("g0");
    TagAudit audit = start(replacing);
    assertFinds(audit, "seat:0", 0, SAMPLE);
    assertThat(seats(audit, "guest:g0")).isEmpty();
    assertThat(audit.reviewPage()).isTrue();
  }
}
