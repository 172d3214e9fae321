package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.FailureText;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Deployments that change how a projection reads events, on each database. */
abstract class DeploymentContract extends ProjectionContract {
  record Placed(String id) {}

  record Paid(String id) {}

  private static final JsonEvents OLD = JsonEvents.of(Placed.class, Paid.class);
  private static final JsonEvents NEW = OLD.changed("Paid", 1, data -> {});
  private static final Projection PAID =
      Projection.named("seen")
          .independentStreams()
          .schema("CREATE TABLE {seen} (n INT, id VARCHAR(20))")
          .on(Paid.class, (event, db) -> insert(event.id(), db));
  private static final Projection BOTH =
      PAID.on(Placed.class, (event, db) -> insert(event.id(), db));

  private long last;

  private static void insert(String id, ReadModel db) throws SQLException {
    db.update("INSERT INTO {seen} VALUES ((SELECT COUNT(*) FROM {seen}), ?)", id);
  }

  private List<String> seen() throws SQLException {
    return new Database(database())
        .read(db -> Database.query(db, "SELECT id FROM seen ORDER BY n", row -> row.getString(1)));
  }

  private long write(JsonEvents events, String stream, Object... values) {
    var result =
        EventStore.over(bank.log, events).append(stream, ExpectedRevision.ANY, List.of(values));
    last = ((AppendResult.Written) result).position();
    return last;
  }

  private Projector reading(JsonEvents events) {
    return Projector.of(bank.log, events, database(), QUICK, InstantSource.system());
  }

  private void catchUp(JsonEvents events, Projection projection) throws InterruptedException {
    try (var running = reading(events).inline(projection)) {
      ProjectionWorkers.awaitPassed(running, last);
    }
  }

  private List<String> quarantined() {
    return Projector.list(database()).getFirst().quarantined().stream()
        .map(Quarantined::stream)
        .toList();
  }

  @Test
  void anInstanceWithAnUpcasterTakesOverAndAppliesUnreadableEvents() throws Exception {
    try (var old = reading(OLD).async(PAID)) {
      write(NEW, "order-1", new Paid("a"), new Paid("b"));
      ProjectionWorkers.awaitPassed(old, write(NEW, "order-2", new Paid("c")));
      assertThat(quarantined()).hasSize(2);

      try (var upgraded = reading(NEW).async(PAID, 2)) {
        assertThat(upgraded.await(write(NEW, "order-1", new Paid("d")), LONG)).isTrue();

        assertThat(seen()).hasSize(4).contains("c").containsSubsequence("a", "b", "d");
        assertThat(quarantined()).isEmpty();
        assertThat(upgraded.failure()).isEmpty();
      }
    }
  }

  @Test
  void eachInstanceTriesAnUnreadableEventOnceAndLeavesHandlerFailuresToTheOperator()
      throws Exception {
    var reads = new AtomicInteger();
    JsonEvents broken =
        OLD.changed(
            "Paid",
            1,
            data -> {
              throw new IllegalStateException("attempt " + reads.incrementAndGet());
            });
    write(OLD, "unreadable", new Paid("a"));
    write(OLD, "failing", new Placed("b"));
    catchUp(broken, PAID.on(Placed.class, (event, db) -> db.update("no SQL")));
    reads.set(0);

    try (var second = reading(broken).inline(BOTH)) {
      ProjectionWorkers.awaitPassed(second, write(OLD, "unreadable", new Placed("c")));
      assertThat(quarantined()).containsExactly("unreadable", "failing");
      reading(broken).retry(BOTH, "failing"); // Releases the lease.
      assertThat(second.await(write(OLD, "other", new Placed("d")), LONG)).isTrue();
    }
    assertThat(reads).hasValue(1);

    catchUp(NEW, BOTH);
    assertThat(seen()).containsExactly("b", "d", "a", "c");
  }

  @Test
  void eventsThatARollbackMissedOrCouldNotReadStayInOrder() throws Exception {
    write(NEW, "order-1", new Placed("a"));
    catchUp(NEW, BOTH);
    write(NEW, "order-1", new Placed("b"), new Paid("c"), new Placed("d"), new Paid("e"));
    catchUp(OLD, PAID);

    catchUp(NEW, BOTH);

    assertThat(seen()).containsExactly("a", "b", "c", "d", "e");
  }

  @Test
  void anAutomaticRetryContinuesAfterAnOutage() throws Exception {
    write(NEW, "order-1", new Paid("a"), new Paid("b"));
    catchUp(OLD, PAID);
    var fails = new AtomicBoolean();
    EventLog log =
        FaultyLog.over(
            bank.log,
            () -> {
              if (fails.getAndSet(false)) {
                throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "no leader");
              }
            });
    Projection tripping =
        PAID.on(
            Paid.class,
            (event, db) -> {
              insert(event.id(), db);
              fails.set(event.id().equals("a"));
            });

    try (var running =
        Projector.of(log, NEW, database(), QUICK.withBatch(1), InstantSource.system())
            .inline(tripping)) {
      assertThat(running.await(last, LONG)).isTrue();
    }

    assertThat(seen()).containsExactly("a", "b");
    assertThat(quarantined()).isEmpty();
  }

  @Test
  void unlimitedRetriesBlockTheProjectionUntilAFixIsDeployed() throws Exception {
    write(NEW, "order-1", new Placed("a"), new Paid("b"));
    write(NEW, "order-2", new Placed("c"));
    Projection broken = BOTH.on(Paid.class, (event, db) -> db.update("no SQL"));
    Options options = Options.DEFAULT.withPoison(Backoff.FOREVER);

    try (var running =
        Projector.of(bank.log, NEW, database(), options, InstantSource.system()).async(broken)) {
      Await.until("the projection reports the event", () -> running.failure().isPresent());
      assertThat(running.failure().orElseThrow())
          .hasMessageContainingAll("has stopped", "event 1 of order-1");
      assertThat(running.await(last, Duration.ZERO)).isFalse();
      assertThat(seen()).containsExactly("a");
    }
    catchUp(NEW, BOTH);

    assertThat(seen()).containsExactly("a", "b", "c");
  }

  @Test
  void aRebuildWithUnlimitedRetriesFailsAtAQuarantinedEvent() throws Exception {
    write(NEW, "order-1", new Placed("a"), new Paid("b"));
    var calls = new AtomicInteger();
    Projection broken =
        BOTH.on(
            Paid.class,
            (event, db) -> {
              if (calls.incrementAndGet() < 100) {
                throw new IllegalStateException("not fixed");
              }
            });
    catchUp(NEW, broken);

    assertThatThrownBy(
            () -> attempting(Backoff.FOREVER.attempts()).rebuild(broken, 1, progress -> {}))
        .hasMessageContainingAll("event 1 of order-1", "not fixed");
    assertThat(seen()).containsExactly("a");
    attempting(10).rebuild(broken, 1, progress -> {});
    assertThat(quarantined()).containsExactly("order-1");
  }

  private Projector attempting(int attempts) {
    Options options = QUICK.withPoison(new Backoff(Duration.ZERO, Duration.ZERO, attempts));
    return Projector.of(bank.log, NEW, database(), options, InstantSource.system());
  }

  @Test
  void aRedactedEntryStillShowsWhetherItsEventWasUnreadable() throws Exception {
    write(NEW, "unreadable", new Paid("a"));
    write(NEW, "failing", new Placed("b"));
    catchUp(OLD, PAID.on(Placed.class, (event, db) -> db.update("no SQL")));
    // This instance redacts both entries, and stores the failure of its own attempt.
    catchUp(OLD.subject(Paid.class, Paid::id), BOTH);
    assertThat(Projector.list(database()).getFirst().quarantined())
        .hasSize(2)
        .allMatch(entry -> entry.error().contains(FailureText.REDACTED));

    catchUp(NEW.subject(Paid.class, Paid::id), BOTH);

    assertThat(seen()).containsExactly("a");
    assertThat(quarantined()).containsExactly("failing");
  }
}
