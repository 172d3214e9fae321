package dev.trimaran.events.toolkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.snapshot.SnapshotPolicy;
import dev.trimaran.events.toolkit.snapshot.Snapshots;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A state is the same with and without a snapshot, also if an earlier release saved it. */
class ExactSnapshotsTest {
  record Joined(String name) {}

  record Course(Set<String> waiting) {}

  record Roster(List<String> names) {}

  private static final List<String> NAMES = List.of("mia", "zoe", "tom", "ada");

  private final MemoryEventLog log = new MemoryEventLog();
  private final EventStore store =
      EventStore.over(log, JsonEvents.of(Joined.class))
          .keeping(
              Snapshots.of(Course.class, SnapshotPolicy.EXPLICIT)
                  .and(Roster.class, SnapshotPolicy.EXPLICIT, 1));
  private final AtomicInteger replayed = new AtomicInteger();

  private final Decider<String, Course, Joined> course =
      Decider.of(
          new Course(Set.of()),
          (name, state) -> List.of(new Joined(name)),
          (state, event) -> new Course(new LinkedHashSet<>(plus(state.waiting(), event))));
  private final Decider<String, Roster, Joined> roster =
      Decider.of(
          new Roster(List.of()),
          (name, state) -> List.of(new Joined(name)),
          (state, event) -> new Roster(plus(state.names(), event)));

  private List<String> plus(Collection<String> names, Joined event) {
    replayed.incrementAndGet();
    List<String> all = new ArrayList<>(names);
    all.add(event.name());
    return all;
  }

  private void save(Decider<String, ?, Joined> decider) {
    store.append("c", ExpectedRevision.ANY, NAMES.stream().map(Joined::new).toList());
    assertThat(store.snapshot("c", decider)).isTrue();
    replayed.set(0);
  }

  /** Replaces the snapshot with one that lacks the mark of this release, and has another order. */
  private void saveAsRelease080() {
    RecordedEvent saved =
        log.read(Read.matching(EventQuery.ALL)).events().stream()
            .filter(each -> each.type().equals("Snapshot"))
            .toList()
            .getLast();
    ProposedEvent now = saved.event();
    String data = new String(now.data(), UTF_8).replace("\"mia\",\"zoe\"", "\"zoe\",\"mia\"");
    String metadata = new String(now.metadata(), UTF_8).replace(",\"exact\":true", "");
    var old =
        new ProposedEvent(
            new UUID(0, 1),
            now.type(),
            now.contentType(),
            data.getBytes(UTF_8),
            metadata.getBytes(UTF_8),
            now.tags());
    log.append(Append.to(saved.stream(), ExpectedRevision.ANY, List.of(old)));
  }

  @Test
  void aSnapshotKeepsTheOrderOfASet() {
    save(course);
    assertThat(store.state("c", course).waiting()).containsExactlyElementsOf(NAMES);
    assertThat(replayed).hasValue(0);
  }

  @Test
  void anOldSnapshotWithASetIsRebuiltOnce() {
    save(course);
    saveAsRelease080();
    assertThat(store.snapshot("c", course)).isTrue();
    assertThat(store.state("c", course).waiting()).containsExactlyElementsOf(NAMES);
    assertThat(replayed).hasValue(NAMES.size());
  }

  @Test
  void anOldSnapshotWithASetIsUsedIfItIsTheOnlyCopy() {
    save(course);
    saveAsRelease080();
    log.truncate("c", 3);
    assertThat(store.state("c", course).waiting()).containsExactly("zoe", "mia", "tom", "ada");
  }

  @Test
  void anOldSnapshotOfRecordsAndListsIsUsed() {
    save(roster);
    saveAsRelease080();
    assertThat(store.state("c", roster).names()).hasSize(NAMES.size());
    assertThat(replayed).hasValue(0);
  }
}
