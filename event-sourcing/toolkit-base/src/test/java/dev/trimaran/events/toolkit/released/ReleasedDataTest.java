package dev.trimaran.events.toolkit.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.ProjectionState;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.Quarantined;
import dev.trimaran.events.toolkit.released.History.Bill;
import dev.trimaran.events.toolkit.released.History.Billed;
import dev.trimaran.events.toolkit.released.History.Count;
import dev.trimaran.events.toolkit.released.History.Purse;
import dev.trimaran.events.toolkit.released.Samples.Event;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Data that earlier releases have stored remains usable after an upgrade. */
class ReleasedDataTest {

  /** The commits of releases 0.1.0 to 0.8.0. */
  static final List<String> RELEASES =
      List.of(
          "94553e1", "6d71989", "528c051", "0bab055", "89e8945", "2b22e38", "f93007c", "c0412c9");

  private static final BigDecimal SUM = new BigDecimal("6.023456789012345678");

  /** Tolerance for the precision that an amount lost in a snapshot. */
  private static final BigDecimal TINY = new BigDecimal("1E-14");

  @TempDir private Path directory = Path.of("");

  /** Release 0.1.0 did not write the name of a zone. */
  private static Event asWritten(String release, Event event) {
    return release.equals("94553e1") && event instanceof Event.Zoned
        ? new Event.Zoned(ZonedDateTime.parse("2024-07-01T10:00+02:00"))
        : event;
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void readsTheEventsOfEarlierReleases(String release) throws Exception {
    List<Object> read =
        EventStore.over(ReleasedData.log(release), JsonEvents.of(Event.class)).read("samples");
    assertThat(read).hasSameSizeAs(Samples.ALL);
    for (int i = 0; i < read.size(); i++) {
      assertThat(read.get(i))
          .usingRecursiveComparison()
          .isEqualTo(asWritten(release, Samples.ALL.get(i)));
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void upcastsTheEventsOfEarlierReleases(String release) throws Exception {
    JsonEvents json = JsonEvents.of(Event.class);
    for (Event event : Samples.ALL) {
      json = json.changed(event.getClass().getSimpleName(), 1, data -> data.put("seen", true));
    }
    List<Object> read = EventStore.over(ReleasedData.log(release), json).read("samples");
    assertThat(read).hasSameSizeAs(Samples.ALL);
    for (int i = 0; i < read.size(); i++) {
      assertThat(read.get(i))
          .usingRecursiveComparison()
          .isEqualTo(asWritten(release, Samples.ALL.get(i)));
    }
  }

  // ---- snapshots

  @ParameterizedTest
  @FieldSource("RELEASES")
  void loadsStateFromLogsWithSnapshotsOfEarlierReleases(String release) throws Exception {
    MemoryEventLog log = ReleasedData.log(release);
    EventStore store = History.store(log);
    assertThat(store.state("purse", History.PURSE)).isEqualTo(new Purse(SUM));
    assertThat(store.state("count", History.COUNT)).isEqualTo(new Count(3, Optional.of("1.00")));

    log.truncate("count", 2); // only the snapshot covers the earlier events
    assertThat(store.state("count", History.COUNT)).isEqualTo(new Count(3, Optional.of("1.00")));
    log.truncate("purse", 2);
    assertThat(store.state("purse", History.PURSE).total()).isCloseTo(SUM, within(TINY));

    store.handle("purse", History.PURSE, new Bill(BigDecimal.ONE));
    store.snapshot("purse", History.PURSE);
    assertThat(store.state("purse", History.PURSE).total())
        .isCloseTo(SUM.add(BigDecimal.ONE), within(TINY));
  }

  // ---- processes

  @ParameterizedTest
  @FieldSource("RELEASES")
  void aDeadlineOfAnEarlierReleaseExpires(String release) throws Exception {
    EventStore store = History.store(ReleasedData.log(release));
    var clock = new ManualClock(Instant.parse("2100-01-01T00:00:00Z"));
    try (var worker = store.worker(History.DUNNING, clock)) {
      while (worker.runOnce(Duration.ZERO)) {
        assertThat(worker.stuck()).isEmpty();
      }
    }
    assertThat(store.read("bill-ada")).containsExactly(new Billed(new BigDecimal("4.90")));
  }

  // ---- read models

  @ParameterizedTest
  @FieldSource("RELEASES")
  @Tag("slow")
  void resumesAReadModelOfAnEarlierRelease(String release) throws Exception {
    MemoryEventLog log = ReleasedData.log(release);
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("readmodel.db"));
    ReleasedData.tables(release, database);
    assertThat(Projector.list(database).getFirst().effects()).isEqualTo(6);

    EventStore store = History.store(log);
    long last = store.handle("count", History.COUNT, new Bill(BigDecimal.TWO)).position();
    var projector = Projector.of(log, store.events(), database);
    try (var running = projector.inline(History.BILLS)) {
      assertThat(running.await(last, Duration.ofMinutes(1))).isTrue();
      assertThat(running.failure()).get().asString().contains("bill-negative");
    }
    ProjectionState state = Projector.list(database).getFirst();
    assertThat(state.effects()).isEqualTo(7);
    assertThat(state.quarantined())
        .extracting(Quarantined::stream)
        .containsExactly("bill-negative");
    List<String> delivered = new ArrayList<>();
    projector.deliver(History.BILLS, effect -> delivered.add(effect.payload()));
    assertThat(delivered).hasSize(7).endsWith("2");
  }
}
