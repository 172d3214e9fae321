package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.testsupport.Await;
import java.sql.Connection;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class ProjectionAdminTest {
  record Paid(int amount) {}

  record Viewed() {}

  private static final Duration HOUR = Duration.ofHours(1);

  private final EventStore store =
      EventStore.over(
          new MemoryEventLog(InstantSource.offset(InstantSource.system(), HOUR.negated())),
          JsonEvents.of(Paid.class, Viewed.class));
  private final JdbcDatabase database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final Projector projector =
      Projector.of(
          store.log(),
          store.events(),
          database,
          Options.DEFAULT.withPoison(Backoff.NONE),
          InstantSource.system());
  private final WorkerAdmin admin = Projector.admin(database, store.log());
  private final AtomicInteger limit = new AtomicInteger(10);
  private final Projection payments =
      Projection.named("payments")
          .independentStreams()
          .schema("CREATE TABLE {payments} (amount INT)")
          .on(
              Paid.class,
              (event, db) -> {
                if (event.amount() > limit.get()) {
                  throw new IllegalStateException("the amount exceeds the limit");
                }
                db.update("INSERT INTO {payments} VALUES (?)", event.amount());
              });

  private long append(String stream, Object... events) {
    return ((AppendResult.Written) store.append(stream, ExpectedRevision.ANY, List.of(events)))
        .position();
  }

  private void runTo(long position) throws InterruptedException {
    try (var running = projector.async(payments, 2)) {
      ProjectionWorkers.awaitPassed(running, position);
    }
  }

  private static void assertLag(Optional<Lag> lag, int events) {
    assertThat(lag.orElseThrow().events()).isEqualTo(events);
    assertThat(lag.orElseThrow().age()).isGreaterThan(HOUR.dividedBy(2));
  }

  @Test
  void theLagOfAStoppedProjectionCountsOnlyFollowedEvents() throws Exception {
    runTo(append("a", new Paid(1), new Viewed()));
    append("a", new Viewed());
    try (var running = projector.inline(payments)) {
      assertThat(running.await(2, Await.TIMEOUT)).isTrue();
    }
    assertThat(admin.lag("payments")).contains(Lag.NONE);

    append("b", new Paid(2), new Viewed(), new Paid(3));
    assertLag(admin.lag("payments"), 2);
    assertThat(admin.status("payments").lag()).hasValue(2);
    assertThat(Projector.admin(database).lag("payments")).isEmpty();
    assertThat(Projector.admin(database, new MemoryEventLog()).lag("payments")).isEmpty();
    assertThatThrownBy(() -> admin.lag("other")).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void doesNotCountEventsThatAFasterPartitionHasApplied() {
    append("b", new Paid(1), new Paid(2));
    var rows = List.of(new CheckpointDetails.Row(2, null), new CheckpointDetails.Row(0, null));
    assertThat(lagOf(rows)).contains(Lag.NONE);

    append("a", new Paid(3));
    append("b", new Paid(4), new Paid(5));
    assertLag(lagOf(List.of(new CheckpointDetails.Row(4, null), rows.getLast())), 2);
  }

  private Optional<Lag> lagOf(List<CheckpointDetails.Row> rows) {
    return new StoredProgress(rows, Settings.NEVER)
        .lag(store.log(), WorkerClock.SYSTEM, List.of("Paid"));
  }

  @Test
  void theOwnerAndAStandbyReportTheLagAgeOfAQuarantinedStream() throws Exception {
    long last = append("a", new Paid(11));
    var reported = new AtomicReference<>(Lag.NONE);
    ProjectionListener listener =
        new ProjectionListener() {
          @Override
          public void lagMeasured(String projection, Lag lag) {
            reported.set(lag);
          }
        };
    try (var owner = projector.reportingTo(listener).async(payments);
        var standby = projector.async(payments)) {
      ProjectionWorkers.awaitPassed(standby, last);
      assertLag(owner.lag(), 0);
      assertLag(standby.lag(), 0);
      Await.until(
          "the listener has the age",
          () -> reported.get().events() == 0 && reported.get().age().isPositive());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void retriesAllStreamsAlthoughSomeFailAgain(boolean isRequested) throws Exception {
    append("a", new Paid(11), new Paid(100), new Paid(1));
    append("b", new Paid(2), new Paid(12), new Paid(100), new Paid(3));
    append("c", new Paid(4), new Paid(13), new Paid(5));
    runTo(append("d", new Paid(14)));
    store.log().delete("b", ExpectedRevision.ANY);
    store.log().truncate("c", 2);
    long last = append("c", new Paid(6));
    limit.set(20);

    if (isRequested) {
      assertThat(admin.retryAll("payments")).hasSize(4).isEqualTo(admin.retryAll("payments"));
    } else {
      assertThat(projector.retryAll(payments))
          .extracting(Quarantined::stream)
          .containsExactly("a", "b");
    }
    runTo(last);

    assertThat(admin.status("payments").stuck()).extracting(Stuck::key).containsExactly("a", "b");
    try (Connection db = database.getConnection()) {
      assertThat(Notes.requests(db, "payments")).isEmpty();
      assertThat(Database.query(db, "SELECT amount FROM payments", row -> row.getInt(1)))
          .containsExactlyInAnyOrder(2, 4, 5, 6, 11, 12, 13, 14);
    }
  }
}
