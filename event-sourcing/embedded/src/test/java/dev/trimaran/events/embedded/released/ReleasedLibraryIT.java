package dev.trimaran.events.embedded.released;

import static dev.trimaran.events.embedded.released.LendingLibrary.COUNT;
import static dev.trimaran.events.embedded.released.LendingLibrary.DUE;
import static dev.trimaran.events.embedded.released.LendingLibrary.DUES;
import static dev.trimaran.events.embedded.released.LendingLibrary.EVENTS;
import static dev.trimaran.events.embedded.released.LendingLibrary.FIRST;
import static dev.trimaran.events.embedded.released.LendingLibrary.LOANS;
import static dev.trimaran.events.embedded.released.LendingLibrary.PROCESS;
import static dev.trimaran.events.embedded.released.LendingLibrary.RECOVERING;
import static dev.trimaran.events.embedded.released.LendingLibrary.SNAPSHOTS;
import static dev.trimaran.events.embedded.released.LendingLibrary.TEAM;
import static dev.trimaran.events.embedded.released.LendingLibrary.WALLET;
import static dev.trimaran.events.embedded.released.ReleasedDatabase.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.embedded.released.LendingLibrary.Charged;
import dev.trimaran.events.embedded.released.LendingLibrary.Dues;
import dev.trimaran.events.embedded.released.LendingLibrary.Lent;
import dev.trimaran.events.embedded.released.LendingLibrary.LetterSent;
import dev.trimaran.events.embedded.released.LendingLibrary.Returned;
import dev.trimaran.events.embedded.released.LendingLibrary.Stocked;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.process.ProcessListener;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshotException;
import dev.trimaran.testsupport.Archives;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application continues with the data of release 0.6.0, and neither repeats nor loses work. */
class ReleasedLibraryIT {

  private static final String RELEASE = "2b22e38";
  private static final Map<String, String> METADATA = Map.of("tenant", "müller", "user", "u-m2");

  @Test
  void continuesInPostgres() throws Exception {
    try (var fixture = new LogFixture(LogKind.POSTGRES)) {
      DataSource database = fixture.pool(ReleasedDatabase.restore(RELEASE));
      check(PostgresEventLog.open(database), database);
      String erasedAddresses =
          "SELECT stream FROM trimaran.events"
              + " WHERE position('m2@' IN data || metadata) + position('m9@' IN data || metadata) > 0";
      assertThat(column(database, erasedAddresses)).isEmpty();
    }
  }

  @Test
  void continuesInAnEmbeddedStore(@TempDir Path directory) throws Exception {
    Archives.unpackReleased(RELEASE + "/events", directory);
    try (var fixture = new LogFixture(LogKind.EMBEDDED)) {
      check(
          EmbeddedEvents.start(directory.resolve("store"), directory.resolve("master.key")),
          fixture.pool("jdbc:sqlite:" + directory.resolve("readmodel.db")));
    }
  }

  private static void check(EventLog log, DataSource database) throws Exception {
    try (var store = EventStore.over(log, EVENTS).keeping(SNAPSHOTS)) {
      checkCommandIds(store);
      checkSnapshots(store);
      assertThat(store.state(Query.tagged("shelf:3"), COUNT)).isEqualTo(110);
      assertThat(store.decide(Query.tagged("shelf:7"), COUNT, new Stocked(1100, 7)).state())
          .isEqualTo(111);
      assertThat(metadata(store, "tool-säge")).containsExactly(METADATA);
      checkWorkerStatus(log);

      lend(store, "file", "m6", "acme");
      long last = lend(store, "drill", "m3", "bolt");
      checkHandler(store, database, last);
      checkProjection(log, database, last);
      checkProcesses(store);

      assertThat(store.forget("m9")).isFalse();
      assertThat(store.forget("m2")).isTrue();
      assertThatThrownBy(() -> store.state("team-1", TEAM))
          .isInstanceOf(UnusableSnapshotException.class);
    }
  }

  private static void checkCommandIds(EventStore store) {
    assertThat(store.state("dues-m1", DUES)).isEqualTo(new Dues(320));
    for (int repeated : List.of(0, 20, 150, 299, 300)) {
      assertThat(charge(store, repeated)).isEqualTo(320);
    }
    assertThat(charge(store, 301)).isEqualTo(321);
    assertThat(store.snapshot("dues-m1", DUES)).isTrue();
    assertThat(charge(store, 0)).isEqualTo(321);
  }

  private static void checkSnapshots(EventStore store) {
    assertThat(store.state("team-1", TEAM).names()).isEqualTo("Ada;Bo;Cy;");
    assertThat(store.state("team-2", TEAM).names()).isEqualTo("Ada;erased;");
    assertThat(store.state("wallet-1", WALLET).amount()).isEqualTo(1200);
    EventStore rolledBack = EventStore.over(store.log(), FIRST).keeping(SNAPSHOTS);
    assertThat(rolledBack.state("wallet-1", WALLET).amount()).isEqualTo(12);
    assertThatThrownBy(() -> store.state("wallet-2", WALLET))
        .isInstanceOf(UnusableSnapshotException.class);
    assertThat(store.keeping(RECOVERING).state("wallet-2", WALLET).amount()).isEqualTo(1200);
  }

  private static void checkWorkerStatus(EventLog log) {
    var processes = WorkerAdmin.processes(log);
    assertThat(processes.deadlines("reminder", Instant.MAX, 100)).hasSize(25);
    assertThat(processes.deadlines("reminder", "saw"))
        .map(it -> it.name() + " " + it.due())
        .containsExactly("due " + DUE);
    assertThat(processes.status("reminder").missedTypes()).containsExactly("Returned");
    var mail = WorkerAdmin.handlers(log).status("loan-mail");
    assertThat(mail.missedTypes()).containsExactly("Returned");
    assertThat(mail.stuck()).map(Stuck::key).containsExactly("tool-axe");
  }

  private static void checkHandler(EventStore store, DataSource database, long last)
      throws Exception {
    List<String> calls = new CopyOnWriteArrayList<>();
    Map<String, String> keys = new ConcurrentHashMap<>();
    HandlerFunction<Lent> send =
        (lent, call) -> {
          keys.put(lent.tool(), call.idempotencyKey().toString());
          calls.add("lent " + lent.tool() + " " + Metadata.current().get("tenant").orElseThrow());
        };
    try (var mail =
        store
            .handler("loan-mail")
            .concurrency(4)
            .on(Lent.class, send)
            .on(Returned.class, (returned, call) -> calls.add("returned " + returned.tool()))
            .start()) {
      assertThat(mail.await(last, Await.TIMEOUT)).isTrue();
      Await.until("the stuck and the missed events are handled", () -> calls.size() >= 5);
    }
    assertThat(calls)
        .containsExactlyInAnyOrder(
            "lent axe bolt", "lent drill bolt", "lent file acme", "returned axe", "returned rake")
        .containsSubsequence("lent axe bolt", "returned axe");
    assertThat(keys)
        .containsEntry("axe", column(database, "SELECT axe_key FROM mail_service").getFirst());
  }

  private static void checkProjection(EventLog log, DataSource database, long last)
      throws Exception {
    try (var loans = Projector.of(log, EVENTS, database).async(LOANS)) {
      assertThat(loans.await(last, Await.TIMEOUT)).isTrue();
    }
    assertThat(column(database, "SELECT tool || ' ' || days || ' ' || tenant FROM loans"))
        .hasSize(30)
        .filteredOn(row -> row.matches("(drill|file|saw|säge) .*"))
        .containsExactlyInAnyOrder(
            "drill 7 bolt", "file 7 acme", "file 7 acme", "saw 14 acme", "säge 7 müller");
  }

  private static void checkProcesses(EventStore store) {
    List<String> erased = new CopyOnWriteArrayList<>();
    var listener =
        new ProcessListener() {
          @Override
          public void erased(
              String name, String key, List<String> commands, List<String> deadlines) {
            erased.add(key + " " + deadlines);
          }
        };
    drain(store, DUE.minusSeconds(3600), listener);
    assertThat(store.read("letters-saw")).isEmpty();

    drain(store, DUE.plusSeconds(3600), listener);
    assertThat(store.read("letters-säge"))
        .containsExactly(new LetterSent("m2", "m2@example.test", DUE.toString()));
    assertThat(metadata(store, "letters-säge")).containsExactly(METADATA);
    assertThat(List.of("saw", "peg0", "peg19", "plane", "drill"))
        .allMatch(tool -> store.read("letters-" + tool).size() == 1);
    assertThat(List.of("axe", "vise", "rake", "hoe", "file"))
        .allMatch(tool -> store.read("letters-" + tool).isEmpty());
    assertThat(erased).containsExactly("hoe [due]");
    assertThat(WorkerAdmin.processes(store.log()).deadlines("reminder", Instant.MAX, 100))
        .isEmpty();
  }

  private static void drain(EventStore store, Instant now, ProcessListener listener) {
    var clock = InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), now));
    try (var worker = store.worker(PROCESS, clock).reportingTo(listener)) {
      Await.until(
          "the worker is idle", () -> !worker.runOnce(Duration.ofMillis(50)) && worker.isActive());
      assertThat(worker.stuck()).isEmpty();
    }
  }

  private static int charge(EventStore store, int command) {
    UUID id = UUID.fromString(String.format(Locale.ROOT, "00000000-0000-4000-8000-%012d", command));
    return store.handle("dues-m1", DUES, new Charged(1), id).state().cents();
  }

  private static long lend(EventStore store, String tool, String member, String tenant) {
    var lent = new Lent(tool, member, member + "@example.test", 7);
    AppendResult result =
        Metadata.NONE
            .with("tenant", tenant)
            .call(() -> store.append("tool-" + tool, ExpectedRevision.ANY, List.of(lent)));
    return ((AppendResult.Written) result).position();
  }

  private static List<Map<String, String>> metadata(EventStore store, String stream) {
    return store.log().read(Read.stream(stream)).events().stream()
        .map(event -> Metadata.of(event).asMap())
        .toList();
  }
}
