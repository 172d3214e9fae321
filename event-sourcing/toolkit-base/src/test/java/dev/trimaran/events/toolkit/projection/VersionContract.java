package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import dev.trimaran.testsupport.Await;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances with different versions of one projection, on each database. */
abstract class VersionContract extends DeploymentContract {
  private static final int DEPOSITS = 40;

  private final ManualClock clock = new ManualClock(Instant.now());
  private final AtomicInteger calls = new AtomicInteger();

  private Projector instance() {
    return Projector.of(bank.log, Bank.EVENTS, database(), QUICK, clock);
  }

  private Projection counted(int version) {
    return Bank.BALANCES
        .version(version)
        .on(
            Deposited.class,
            (event, db) -> {
              calls.incrementAndGet();
              Bank.deposit(event, db);
            });
  }

  private void fillVersionOne() throws InterruptedException {
    try (var running = instance().inline(Bank.BALANCES)) {
      long last = bank.deposit("ann", LongStream.rangeClosed(1, DEPOSITS).toArray());
      assertThat(running.await(last, LONG)).isTrue();
    }
  }

  private static FutureTask<Boolean> start(Callable<Boolean> work) {
    var task = new FutureTask<>(work);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** A builder that has applied all events, and stands still before its swap. */
  private final class PausedBuilder {
    private final CompletableFuture<Boolean> paused = new CompletableFuture<>();
    private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();
    private final FutureTask<Boolean> rebuild;

    PausedBuilder(Projection projection) {
      rebuild =
          start(() -> {
            instance().rebuild(projection, 1, this::pauseAtTheEnd);
            return true;
          });
      paused.join();
    }

    private void pauseAtTheEnd(Progress progress) {
      if (progress.position() == progress.head()) {
        paused.complete(true);
        resumed.join();
      }
    }

    void finish() throws Exception {
      resumed.complete(true);
      rebuild.get();
    }
  }

  /** Starts a rebuild, and returns once it waits for another builder. */
  private FutureTask<Boolean> waiter(Projection projection) {
    var waits = new CompletableFuture<Boolean>();
    FutureTask<Boolean> rebuild =
        start(() -> {
          instance().rebuild(projection, 1, progress -> waits.complete(true));
          return true;
        });
    waits.join();
    return rebuild;
  }

  private void assertTables(int version, int generation) throws SQLException {
    ProjectionState state = Projector.list(database()).getFirst();
    assertThat(state.version()).isEqualTo(version);
    assertThat(state.generation()).isEqualTo(generation);
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }

  @Test
  void aSecondInstanceWaitsForTheBuilderOfItsVersion() throws Exception {
    fillVersionOne();
    var builder = new PausedBuilder(counted(2));
    FutureTask<Boolean> second = waiter(counted(2));
    assertThat(second).isNotDone();

    builder.finish();
    second.get();
    assertThat(calls).hasValue(DEPOSITS);
    assertTables(2, 2);
  }

  @Test
  void aSuccessorContinuesTheWorkOnceTheLeaseHasExpired() throws Exception {
    fillVersionOne();
    var former = new PausedBuilder(counted(2));
    FutureTask<Boolean> successor = waiter(counted(2));
    clock.advance(QUICK.lease());
    successor.get();
    assertTables(2, 2);

    former.finish();
    assertThat(calls).hasValue(DEPOSITS);
    assertTables(2, 2);
  }

  @Test
  void aBuilderRenewsItsLease() throws Exception {
    fillVersionOne();
    var lease =
        new RebuildLease(
            new ProjectionContext(
                bank.log,
                Bank.EVENTS,
                new Database(database()),
                new ProjectionRegistry(clock, QUICK.lease()),
                QUICK),
            counted(2));
    var reports = new AtomicInteger();
    var isHeld = new AtomicBoolean();
    instance()
        .rebuild(
            counted(2),
            1,
            progress -> {
              if (reports.incrementAndGet() == 1) {
                clock.advance(QUICK.lease());
              } else if (reports.get() == 2) {
                Await.asserted(() -> isHeld.set(lease.blocker() != null));
              }
            });
    assertThat(isHeld).isTrue();
    assertThat(lease.blocker()).isNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRepairOrAnotherSchemaStartsAtTheFirstEvent(boolean isRepair) throws Exception {
    fillVersionOne();
    int version = isRepair ? 1 : 2;
    var former = new PausedBuilder(counted(version));
    FutureTask<Boolean> successor =
        waiter(isRepair ? counted(1) : counted(2).schema("CREATE TABLE {branches} (id INT)"));
    clock.advance(QUICK.lease());
    successor.get();

    assertThat(calls).hasValue(2 * DEPOSITS);
    assertTables(version, 3);
    former.finish();
  }

  @Test
  void aNewerVersionDoesNotWaitForAnOlderBuilder() throws Exception {
    fillVersionOne();
    var older = new PausedBuilder(counted(2));
    instance().rebuild(counted(3), 1, progress -> {});

    assertThatThrownBy(older::finish).hasMessageContaining("older than version 3");
    assertTables(3, 3);
  }

  @Test
  void createsTablesWithoutRunningTheProjection() throws Exception {
    bank.deposit("ann", 1);
    Projector projector = projector();
    projector.createTables(Bank.BALANCES);
    projector.createTables(Bank.BALANCES.version(2));

    assertThat(Bank.shown(database())).isEmpty();
    assertThat(projector.hasStarted(Bank.BALANCES)).isFalse();
    assertThat(projector.needsRebuild(Bank.BALANCES.version(2))).isTrue();
  }

  @Test
  void awaitSeesTheTablesOfAnOlderOrNewerVersion() throws Exception {
    Projection second = Bank.BALANCES.version(2);
    Projection first =
        Projection.named("balances")
            .schema(Bank.BALANCES.schema().getFirst())
            .on(
                Opened.class,
                (e, db) -> db.update("INSERT INTO {balances} VALUES (?, 0, 0)", e.account()));
    try (var old = projector().async(first)) {
      assertThat(old.await(bank.deposit("ann", 1), LONG)).isTrue();
      try (var next = projector().async(second)) {
        assertThat(next.await(bank.deposit("bob", 2), LONG)).isTrue();
        assertThat(Bank.shown(database())).containsKey("bob");
        assertThat(next.failure())
            .containsInstanceOf(ProjectionException.class)
            .map(failure -> ((ProjectionException) failure).needsRebuild())
            .contains(true);

        projector().rebuild(second, 1, progress -> {});
        assertThat(old.await(bank.deposit("cy", 3), LONG)).isTrue();
        assertThat(Bank.shown(database())).isEqualTo(bank.expected());
      }
    }
  }

  @Test
  void aSupersededInstanceReportsThatNoNewerInstanceIsWriting() throws Exception {
    Options options = QUICK.withLease(Duration.ofMillis(600));
    var newer = instance().async(Bank.BALANCES.version(2));
    try (var old =
        Projector.of(bank.log, Bank.EVENTS, database(), options, clock).async(Bank.BALANCES)) {
      assertThat(old.failure()).get().asString().contains("superseded").doesNotContain("no newer");
      newer.close();
      Await.asserted(() -> {
        clock.advance(options.lease());
        assertThat(old.failure()).get().asString().contains("no newer instance is writing");
      });
      assertThat(old.await(bank.deposit("ann", 1), Duration.ZERO)).isFalse();
    }
  }

  @Test
  void awaitReturnsWhileNoConnectionIsAvailable() throws Exception {
    var isExhausted = new AtomicBoolean();
    var freed = new CompletableFuture<Boolean>();
    var pool =
        (DataSource)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {DataSource.class},
                (proxy, method, arguments) -> {
                  if (isExhausted.get()) {
                    freed.join();
                  }
                  return method.invoke(database(), arguments);
                });
    try (var owner = projector().async(Bank.BALANCES);
        var standby = Projector.of(bank.log, Bank.EVENTS, pool).async(Bank.BALANCES)) {
      isExhausted.set(true);
      long last = bank.deposit("ann", 1);
      assertThat(owner.await(last, LONG)).isTrue();
      try {
        assertThat(start(() -> standby.await(last, Duration.ofMillis(10))))
            .succeedsWithin(LONG)
            .isEqualTo(false);
      } finally {
        freed.complete(true);
      }
      assertThat(standby.await(last, LONG)).isTrue();
    }
  }
}
