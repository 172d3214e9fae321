package dev.trimaran.events.embedded.growth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests how the costs of projections grow. The cases share one history, which is slow to write. */
final class ProjectionGrowthIT {
  record Founded() {}

  record Paid(boolean fails) {}

  private static final JsonEvents EVENTS = JsonEvents.of(Founded.class, Paid.class);
  private static final int N = 200;
  private static final int STUCK = 6;

  private record Costs(
      Cost restart, Cost rareRestart, Cost status, Cost retry, Cost deletedRetry) {}

  private final AtomicBoolean isFixed = new AtomicBoolean();
  private final Projection rare = Projection.named("rare").on(Founded.class, (event, db) -> {});
  private final Projection payments =
      Projection.named("payments")
          .independentStreams()
          .on(
              Paid.class,
              (event, db) -> {
                if (event.fails() && !isFixed.get()) {
                  throw new IllegalStateException("the payment is invalid");
                }
                if (db.event().revision() % 50 == 0) {
                  db.effect("receipt", "");
                }
              });

  @ParameterizedTest
  @EnumSource
  void restartsAndRetriesDoNotRepeatedlyScanTheHistory(LogKind kind) throws Exception {
    Costs small = measure(kind, N);
    Costs large = measure(kind, 10 * N);

    row("a projection's restart on " + kind, small.restart(), large.restart()).assertFlat();
    row("a restart with a rare type on " + kind, small.rareRestart(), large.rareRestart())
        .assertFlat();
    row("the status of projections on " + kind, small.status(), large.status()).assertFlat();
    row("retrying quarantined streams on " + kind, small.retry(), large.retry()).assertFlat();
    HistoryGrowth deleted =
        row("retrying deleted streams on " + kind, small.deletedRetry(), large.deletedRetry());
    assertThat(deleted.large().events()).as("one pass for all streams").isLessThan(11 * N);
  }

  private static HistoryGrowth row(String name, Cost small, Cost large) {
    System.out.printf("growth: %s: at %s: %s; at %s: %s%n", name, N, small, 10 * N, large);
    return new HistoryGrowth(name, small, large);
  }

  private Costs measure(LogKind kind, int history) throws Exception {
    try (var fixture = new LogFixture(kind)) {
      var log = new CountingLog(fixture.newLog());
      DataSource database = fixture.newDatabase();
      var projector =
          Projector.of(
              log,
              EVENTS,
              database,
              Options.DEFAULT.withPoison(Backoff.NONE),
              InstantSource.system());
      WorkerAdmin admin = Projector.admin(database, log);
      long last = write(EventStore.over(log.uncounted(), EVENTS), history);
      isFixed.set(false);
      run(projector, payments, last);
      run(projector, rare, last);
      projector.deliver(payments, effect -> {});

      Cost restart = log.measure(() -> run(projector, payments, last));
      Cost rareRestart = log.measure(() -> run(projector, rare, last));
      Cost status = log.measure(() -> assertThat(admin.list()).hasSize(2));
      isFixed.set(true);
      for (int i = 0; i < STUCK; i++) {
        admin.retry("payments", "order-" + i);
        log.delete("order-" + (STUCK + i), ExpectedRevision.ANY);
      }
      Cost retry = log.measure(() -> run(projector, payments, last));
      assertThat(admin.retryAll("payments")).hasSize(STUCK);
      Cost deletedRetry = log.measure(() -> run(projector, payments, last));
      assertThat(admin.status("payments").stuck()).isEmpty();
      assertThat(admin.lag("payments")).contains(Lag.NONE);
      assertThat(projector.deliver(payments, effect -> {})).isEqualTo(2 * STUCK);
      return new Costs(restart, rareRestart, status, retry, deletedRetry);
    }
  }

  private static long write(EventStore store, int history) {
    store.append("company", ExpectedRevision.ANY, List.of(new Founded()));
    for (int i = 0; i < 2 * STUCK; i++) {
      store.append("order-" + i, ExpectedRevision.ANY, List.of(new Paid(true), new Paid(false)));
    }
    long last = 0;
    for (int i = 0; i < history; i += N) {
      last =
          ((AppendResult.Written)
                  store.append(
                      "old-" + i, ExpectedRevision.ANY, Collections.nCopies(N, new Paid(false))))
              .position();
    }
    return last;
  }

  /**
   * Runs the projection inline. It loads its state as usual, but makes no background reads that
   * would be counted.
   */
  private static void run(Projector projector, Projection projection, long last)
      throws InterruptedException {
    try (var running = projector.inline(projection)) {
      assertThat(running.await(last, Await.TIMEOUT)).isTrue();
    }
  }
}
