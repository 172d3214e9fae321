package dev.trimaran.events.toolkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.limits.EventIds;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.ReleasedSnapshots;
import dev.trimaran.events.toolkit.snapshot.Snapshot;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A duplicate command is detected even if it was first executed long before the snapshot. */
@Tag("slow")
class OldCommandsTest {
  record Counted() {}

  record Count(long events) {}

  private static final String STREAM = "counter";
  private static final String INDEX = "snapshot-ids-counter";
  private static final Snapshots COUNTS = Snapshots.of(Count.class, SnapshotPolicy.EXPLICIT);
  private static final Snapshots CHANGED = COUNTS.and(Count.class, SnapshotPolicy.EXPLICIT, 2);
  private static final Decider<Runnable, Count, Counted> COUNTER =
      Decider.of(
          new Count(0),
          (command, count) -> {
            command.run();
            return List.of();
          },
          (count, event) -> new Count(count.events() + 1));

  private final MemoryEventLog memory = new MemoryEventLog();
  private final ReleasedSnapshots released =
      new ReleasedSnapshots(memory, COUNTS, STREAM, COUNTER.initial());
  private Consumer<String> beforeRead = stream -> {};
  private Consumer<String> beforeWrite = stream -> {};
  private int pageSize = Read.MAX_EVENTS;
  private long bytesRead;
  private int executed;
  private EventStore store =
      EventStore.over(new ObservedLog(), JsonEvents.of(Counted.class)).keeping(COUNTS);

  private final class ObservedLog extends ForwardingEventLog {
    ObservedLog() {
      super(memory);
    }

    @Override
    public Page read(Read read) {
      if (read.selection() instanceof Selection.Stream(String name)) {
        beforeRead.accept(name);
      }
      Page page = super.read(read.atMost(Math.min(pageSize, read.maxEvents())));
      page.events().forEach(event -> bytesRead += 100 + event.event().data().length);
      return page;
    }

    @Override
    public AppendResult append(Append append) {
      append.writes().forEach(write -> beforeWrite.accept(write.stream()));
      return super.append(append);
    }
  }

  private static UUID eventOf(long command) {
    return EventIds.of(new UUID(0, command), 0);
  }

  /** The number of each command is the revision of its event. */
  private void execute(int commands) {
    List<ProposedEvent> events = new ArrayList<>();
    for (int i = 0; i < commands; i++) {
      events.add(
          new ProposedEvent(
              eventOf(executed++),
              "Counted",
              ContentType.JSON,
              "{}".getBytes(UTF_8),
              new byte[0],
              List.of()));
    }
    memory.append(Append.to(STREAM, ExpectedRevision.ANY, events));
  }

  private void snapshotAfter(int commands) {
    execute(commands);
    assertThat(store.snapshot(STREAM, COUNTER)).isTrue();
  }

  /** Extends the list as release 0.5.0 does, and drops the snapshot's metadata. */
  private void releasedSnapshotAfter(int commands) {
    List<UUID> added = new ArrayList<>();
    for (int i = 0; i < commands; i++) {
      added.add(eventOf(executed + i));
    }
    execute(commands);
    RecordedEvent last = memory.read(Read.stream(STREAM).from(executed - 1)).events().getFirst();
    released.save(
        new Snapshot<>(new Count(executed), last.revision(), last.id(), last.position()), added);
  }

  private void truncate() {
    memory.truncate(STREAM, executed - 1);
    memory.scavenge();
  }

  private boolean isRecognized(int command) {
    var hasRun = new AtomicBoolean();
    store.handle(STREAM, COUNTER, () -> hasRun.set(true), new UUID(0, command));
    return !hasRun.get();
  }

  private void assertRecognized(int step) {
    for (int command = 0; command < executed; command += step) {
      assertThat(isRecognized(command)).as("command %s", command).isTrue();
    }
    assertThat(isRecognized(executed)).isFalse();
  }

  private void assertCheap() {
    bytesRead = 0;
    assertThat(isRecognized(executed)).isFalse();
    assertThat(bytesRead).isLessThan(10_000);
  }

  private long indexRevision() {
    return memory.read(Read.stream(INDEX).atMost(1)).last();
  }

  @Test
  void everyCommandSurvivesSnapshotsAndTruncationsOnALogWithSmallPages() {
    pageSize = 5;
    for (int commands : List.of(256, 1, 256, 1, 100, 100, 100, 1500, 300, 300, 7)) {
      snapshotAfter(commands);
      truncate();
    }
    assertRecognized(1);
    assertCheap();
    assertThat(released.listed().isComplete()).as("the list omits indexed IDs").isFalse();
    assertThat(memory.read(Read.matching(EventQuery.ALL)).events())
        .flatMap(store.events()::read)
        .hasSize(1);
  }

  @Test
  void reportsAnUntaggedSnapshotOfAnotherSchemaAfterATruncation() {
    execute(3);
    Decider<Integer, Count, Counted> other =
        Decider.of(
            COUNTER.initial(),
            (events, count) -> Collections.nCopies(events, new Counted()),
            COUNTER::evolve);
    store = store.keeping(COUNTS.and(Count.class, SnapshotPolicy.EXPLICIT, 9));
    store.handle("other", other, 300, new UUID(1, 0));
    store.snapshot("other", other);
    byte[] data =
        ("{\"state\":{},\"revision\":2,\"event\":\""
                + eventOf(2)
                + "\",\"position\":2,\"commands\":\"\",\"all\":true}")
            .getBytes(UTF_8);
    var untagged =
        new ProposedEvent(
            new UUID(2, 0), "Snapshot", ContentType.JSON, data, new byte[0], List.of());
    memory.append(Append.to("snapshot-Old.0-" + STREAM, ExpectedRevision.ANY, List.of(untagged)));
    truncate();
    assertThatThrownBy(() -> store.state(STREAM, COUNTER))
        .hasMessageContaining("has the schema Old.0");
  }

  @Test
  void aShortStreamHasNoIndex() {
    snapshotAfter(256);
    assertThat(indexRevision()).isEqualTo(Page.NONE);
    assertThat(released.listed().isComplete()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {2000, 17_000})
  void theFirstCommandIndexesASnapshotOfAnEarlierRelease(int commands) {
    releasedSnapshotAfter(commands);
    assertThat(isRecognized(0)).isTrue();
    assertCheap();
    truncate();
    assertRecognized(97);
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 17_000})
  void theIndexSurvivesSnapshotsOfAnEarlierRelease(int commands) {
    snapshotAfter(1000);
    truncate();
    releasedSnapshotAfter(commands);
    memory.truncate(STREAM, 1005);
    assertRecognized(997);
    snapshotAfter(300);
    assertRecognized(997);
  }

  @Test
  void snapshotsKeepTruncatedCommandIdsAsLongAsAnEarlierReleaseWould() {
    releasedSnapshotAfter(1000);
    truncate();
    snapshotAfter(300);
    snapshotAfter(ReleasedSnapshots.MAX_IDS - 1300);
    assertThat(released.listed().ids()).contains(eventOf(0).getLeastSignificantBits());
    snapshotAfter(1010);
    assertCheap();
    assertRecognized(97);
  }

  @Test
  void aFailedSaveKeepsTheProgressOfALongIndexing() {
    snapshotAfter(300);
    snapshotAfter(100);
    truncate();
    execute(34_000);
    beforeWrite = failing("snapshot-Count", EventLogException.Kind.UNAVAILABLE);
    assertThat(store.snapshot(STREAM, COUNTER)).isFalse();
    long progress = indexRevision();
    assertThat(store.snapshot(STREAM, COUNTER)).isFalse();
    assertThat(indexRevision()).isEqualTo(progress).isGreaterThan(256);

    beforeWrite = stream -> {};
    snapshotAfter(1);
    truncate();
    assertRecognized(97);
  }

  @Test
  void aNewSchemaReusesTheIndexAndARecoveryKeepsIt() {
    snapshotAfter(1000);
    long before = indexRevision();
    assertThat(store.keeping(CHANGED).snapshot(STREAM, COUNTER)).isTrue();
    assertThat(indexRevision()).isEqualTo(before);

    truncate();
    store =
        store.keeping(
            COUNTS
                .and(Count.class, SnapshotPolicy.EXPLICIT, 3)
                .recovering(Count.class, old -> Optional.of(old.as(Count.class))));
    snapshotAfter(300);
    assertRecognized(97);
  }

  @Test
  void aRequestedSnapshotIsRetriedIfAnotherSchemaChangesTheIndex() {
    snapshotAfter(300);
    beforeWrite =
        stream -> {
          beforeWrite = other -> {};
          assertThat(store.keeping(CHANGED).snapshot(STREAM, COUNTER)).isTrue();
        };
    snapshotAfter(300);
    truncate();
    assertRecognized(7);
  }

  @Test
  void deletingAStreamDiscardsItsCommandIds() {
    snapshotAfter(300);
    memory.delete(STREAM, ExpectedRevision.ANY);
    snapshotAfter(300);
    assertThat(isRecognized(299)).isFalse();
    assertThat(isRecognized(300)).isTrue();
  }

  @Test
  void aDeletedIndexIsRebuilt() {
    snapshotAfter(1000);
    memory.delete(INDEX, ExpectedRevision.ANY);
    assertRecognized(97);
    assertCheap();
    memory.delete(INDEX, ExpectedRevision.ANY);
    snapshotAfter(300);
    truncate();
    assertRecognized(97);
  }

  @Test
  void aUserWithoutAccessToTheIndexSearchesTheStreamOrFails() {
    snapshotAfter(300);
    beforeRead = failing(INDEX, EventLogException.Kind.DENIED);
    snapshotAfter(300);
    assertRecognized(97);
    truncate();
    assertThatThrownBy(() -> isRecognized(0)).isInstanceOf(EventLogException.class);
    beforeRead = stream -> {};
    assertRecognized(7);
  }

  @Test
  void retriesAfterConflictsDoNotSearchAgain() {
    snapshotAfter(300);
    List<String> reads = new ArrayList<>();
    beforeRead = reads::add;
    Decider<Integer, Count, Counted> contended =
        Decider.of(
            COUNTER.initial(),
            (conflictsUntil, count) -> {
              if (executed < conflictsUntil) {
                execute(1);
              }
              return List.of(new Counted());
            },
            COUNTER::evolve);
    assertThat(store.handle(STREAM, contended, 303, new UUID(1, 0)).state())
        .isEqualTo(new Count(304));
    assertThat(reads).containsOnlyOnce(INDEX);
  }

  private static Consumer<String> failing(String prefix, EventLogException.Kind kind) {
    return stream -> {
      if (stream.startsWith(prefix)) {
        throw new EventLogException(kind, "injected");
      }
    };
  }
}
