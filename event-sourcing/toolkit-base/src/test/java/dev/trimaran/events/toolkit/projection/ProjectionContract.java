package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** The contract of projections, which is tested on each database. */
abstract class ProjectionContract {

  static final Duration LONG = Await.TIMEOUT;
  static final Options QUICK =
      Options.DEFAULT.withPoison(new Backoff(Duration.ofNanos(1), Duration.ofNanos(1), 3));

  final Bank bank = new Bank();

  /** Returns the test's database, which is initially empty. */
  abstract DataSource database();

  Projector projector() {
    return Projector.of(bank.log, Bank.EVENTS, database(), QUICK, InstantSource.system());
  }

  @Test
  void anInlineProjectionProvidesReadYourWrites() throws Exception {
    try (var running = projector().inline(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("ann", 5), LONG)).isTrue();
      assertThat(Bank.shown(database())).containsEntry("ann", 5L);
      assertThat(running.await(bank.deposit("ann", 6), LONG)).isTrue();
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    }
  }

  @Test
  void inlineProjectionsOfTwoProcessesTakeTurns() throws Exception {
    try (var one = projector().inline(Bank.BALANCES);
        var other = projector().inline(Bank.BALANCES)) {
      for (int i = 0; i < 3; i++) {
        assertThat(one.await(bank.deposit("ann", i), LONG)).isTrue();
        assertThat(other.await(bank.deposit("ann", i), LONG)).isTrue();
      }
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    }
  }

  @Test
  void keepsStreamOrderAcrossRestartsWithDifferentWorkerCounts() throws Exception {
    for (int workers : new int[] {1, 3, 2}) {
      try (var running = projector().async(Bank.BALANCES, workers)) {
        long last = 0;
        for (int i = 0; i < 100; i++) {
          last = bank.deposit("a" + i % 17, i, i + 1);
        }
        assertThat(running.await(last, LONG)).as(running.failure().toString()).isTrue();
        assertThat(Bank.shown(database())).isEqualTo(bank.expected());
      }
    }
  }

  // ---- quarantine

  /** Returns a projection that fails on the amount 13 until the flag is set. */
  private static Projection superstitious(AtomicBoolean cured) {
    return Bank.BALANCES
        .independentStreams()
        .on(
            Deposited.class,
            (event, db) -> {
              if (event.amount() == 13 && !cured.get()) {
                throw new IllegalStateException("unlucky");
              }
              Bank.deposit(event, db);
            });
  }

  @Test
  void aFailedEventBlocksOnlyItsStreamAndARetryResumesInOrder() throws Exception {
    var cured = new AtomicBoolean();
    Projection projection = superstitious(cured);
    Projector projector = projector();
    try (var running = projector.async(projection)) {
      bank.deposit("bad", 1, 2, 13, 4);
      long waiting = bank.deposit("bad", 6);
      assertThat(running.await(bank.deposit("good", 5), LONG)).isTrue();
      assertThat(running.await(waiting, Duration.ZERO)).isFalse();

      assertThat(Bank.shown(database())).containsEntry("good", 5L).containsEntry("bad", 5L);
      Quarantined waits = Projector.list(database()).getFirst().quarantined().getFirst();
      assertThat(waits.stream()).isEqualTo("account-bad");
      assertThat(waits.revision()).isEqualTo(3);
      assertThat(waits.error()).contains("Deposited, event 3 of account-bad", "unlucky");
      assertThatThrownBy(() -> projector.retry(projection, "account-bad"))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("stays in quarantine");

      cured.set(true);
      projector.retry(projection, "account-bad");
      assertThat(running.await(bank.deposit("bad", 7), LONG)).isTrue();
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
      assertThat(Projector.list(database()).getFirst().quarantined()).isEmpty();
    }
  }

  @Test
  void anErrorInAHandlerQuarantinesOnlyItsStream() throws Exception {
    Projection projection =
        Bank.BALANCES
            .independentStreams()
            .on(
                Deposited.class,
                (event, db) -> {
                  if (event.amount() == 13) {
                    throw new StackOverflowError("too deep");
                  }
                  Bank.deposit(event, db);
                });
    try (var running = projector().async(projection)) {
      bank.deposit("bad", 13);
      assertThat(running.await(bank.deposit("good", 5), LONG)).isTrue();
      assertThat(Bank.shown(database())).containsEntry("good", 5L);
      assertThat(Projector.list(database()).getFirst().quarantined().getFirst().error())
          .contains("too deep");
    }
  }

  @Test
  void aStandbyReplacesAnOwnerThatFailsWithAnError() throws Exception {
    long last = bank.deposit("ann", 1);
    var met = new CountDownLatch(1);
    EventLog broken =
        FaultyLog.over(
            bank.log,
            () -> {
              met.countDown();
              throw new NoClassDefFoundError("half an application");
            });
    try (var first = Projector.of(broken, Bank.EVENTS, database()).async(Bank.BALANCES)) {
      met.await();
      try (var heir = projector().async(Bank.BALANCES)) {
        assertThat(heir.await(last, LONG)).isTrue();
      }
      assertThat(first.failure()).containsInstanceOf(NoClassDefFoundError.class);
    }
  }

  @Test
  void aFailedEventCanBeSkipped() throws Exception {
    Projection projection = superstitious(new AtomicBoolean());
    Projector projector = projector();
    try (var running = projector.inline(projection)) {
      ProjectionWorkers.awaitPassed(running, bank.deposit("bad", 1, 13, 4));
      projector.skip(projection, "account-bad");
      assertThat(running.await(bank.deposit("bad", 5), LONG)).isTrue();

      assertThat(Bank.shown(database())).containsEntry("bad", (1 * 3 + 4) * 3 + 5L);
      projector.rebuild(projection, 1, _ -> {});
      assertThat(Bank.shown(database())).containsEntry("bad", (1 * 3 + 4) * 3 + 5L);
    }
  }

  // ---- effects

  @Test
  void effectsAreDeliveredInOrderAndAgainWithTheSameKey() throws Exception {
    Projector projector = projector();
    try (var running = projector.inline(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("ann", 1, 2, 3), LONG)).isTrue();
    }
    List<Effect> seen = new ArrayList<>();
    Effect.Receiver failing =
        effect -> {
          seen.add(effect);
          if (effect.payload().equals("ann:2") && effect.attempt() == 1) {
            throw new SQLException("away");
          }
        };

    assertThat(projector.deliver(Bank.BALANCES, failing)).isEqualTo(1);
    InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofHours(1));
    Projector tomorrow = Projector.of(bank.log, Bank.EVENTS, database(), QUICK, later);
    assertThat(tomorrow.deliver(Bank.BALANCES, failing)).isEqualTo(2);

    assertThat(seen)
        .extracting(Effect::payload)
        .containsExactly("ann:1", "ann:2", "ann:2", "ann:3");
    assertThat(seen.get(1).key()).isEqualTo(seen.get(2).key());
    assertThat(tomorrow.deliver(Bank.BALANCES, failing)).isZero();
  }

  @Test
  void equalEventIdsInTwoStreamsProduceDistinctEffectKeys() throws Exception {
    ProposedEvent event =
        Bank.EVENTS.write(UUID.randomUUID(), new Deposited("ann", 1, 1), EventContext.NONE);
    for (String stream : List.of("account-ann", "copy-of-ann")) {
      bank.log.append(Append.to(stream, ExpectedRevision.ANY, List.of(event)));
    }
    Projector projector = projector();
    try (var running = projector.inline(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("bob"), LONG)).isTrue();
    }
    var keys = new HashSet<String>();
    assertThat(projector.deliver(Bank.BALANCES, effect -> keys.add(effect.key()))).isEqualTo(2);
    assertThat(keys).hasSize(2);
  }

  // ---- others

  @Test
  void aLiveProjectionSurvivesHandlerErrorsAndDeniedReads() throws Exception {
    var reads = new AtomicInteger();
    EventLog refusing =
        FaultyLog.over(
            bank.log,
            () -> {
              if (reads.incrementAndGet() == 2) {
                throw new EventLogException(EventLogException.Kind.DENIED, "not yet");
              }
            });
    BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
    Projection watch =
        Projection.named("watch")
            .on(
                Deposited.class,
                (event, db) -> {
                  if (event.amount() == 13) {
                    throw new StackOverflowError("too deep");
                  }
                  seen.add(event.amount());
                });

    try (var running = Projector.of(refusing, Bank.EVENTS, database()).live(watch)) {
      assertThat(running.await(bank.deposit("ann", 13, 2), LONG)).isTrue();
      assertThat(running.failure()).containsInstanceOf(StackOverflowError.class);
    }

    assertThat(seen).containsExactly(2L);
  }

  @Test
  void aLiveProjectionReceivesOnlyNewEvents() throws Exception {
    bank.deposit("ann", 1);
    BlockingQueue<Long> seen = new LinkedBlockingQueue<>();
    Projection watch =
        Projection.named("watch").on(Deposited.class, (event, db) -> seen.add(event.amount()));

    try (var running = projector().live(watch)) {
      assertThat(running.await(bank.deposit("ann", 2), LONG)).isTrue();
    }

    assertThat(seen.poll(1, TimeUnit.SECONDS)).isEqualTo(2);
    assertThat(seen).isEmpty();
  }

  @Test
  void aNewVersionRequiresARebuildAndMayChangeColumns() throws Exception {
    Projector projector = projector();
    long last = bank.deposit("ann", 1);
    try (var running = projector.inline(Bank.BALANCES)) {
      assertThat(running.await(last, LONG)).isTrue();
    }
    Projection second =
        Projection.named("balances")
            .version(2)
            .schema("CREATE TABLE {balances} (amount BIGINT NOT NULL, account VARCHAR(50))")
            .on(
                Opened.class,
                (event, db) -> db.update("INSERT INTO {balances} VALUES (7, ?)", event.account()));

    try (var running = projector.inline(second)) {
      assertThatThrownBy(() -> running.await(last, LONG))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("its tables were built by version 1: rebuild it");
      projector.rebuild(second, 1, _ -> {});
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(Bank.shown(database())).containsEntry("ann", 7L);
    }
  }

  @Test
  void aResetRemovesTheProjectionAndReplaysTheLog() throws Exception {
    try (var running = projector().inline(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("ann", 1), LONG)).isTrue();
      assertThat(Projector.reset(database(), "balances")).isTrue();
      assertThat(Projector.reset(database(), "balances")).isFalse();
      assertThat(Projector.list(database())).isEmpty();
      assertThat(running.await(bank.deposit("ann", 2), LONG)).isTrue();
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    }
  }

  @Test
  void aResetFencesTheFormerOwner() throws Exception {
    try (var former = projector().inline(Bank.BALANCES);
        var heir = projector().inline(Bank.BALANCES)) {
      assertThat(former.await(bank.deposit("ann", 1), LONG)).isTrue();
      assertThat(Projector.reset(database(), "balances")).isTrue();
      long last = bank.deposit("ann", 2);
      assertThat(heir.await(last, LONG)).isTrue();

      assertThat(former.await(last, LONG)).isTrue();
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
      assertThat(Projector.list(database()).getFirst().quarantined()).isEmpty();
    }
  }

  @Test
  void rejectsAReadModelAheadOfItsLog() throws Exception {
    try (var running = projector().inline(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("ann", 1, 2, 3), LONG)).isTrue();
    }
    var restored = new Bank();
    long last = restored.deposit("ann", 1);

    try (var running = Projector.of(restored.log, Bank.EVENTS, database()).inline(Bank.BALANCES)) {
      assertThatThrownBy(() -> running.await(last, LONG))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining(
              "all events before position 4, but the log ends before 2: reset the projection");
    }
  }

  @Test
  void aStandbyRejectsAReadModelAheadOfItsLog() throws Exception {
    var restored = new Bank();
    long last = restored.deposit("ann", 1);
    try (var owner = projector().async(Bank.BALANCES)) {
      assertThat(owner.await(bank.deposit("ann", 1, 2, 3), LONG)).isTrue();
      try (var standby = Projector.of(restored.log, Bank.EVENTS, database()).async(Bank.BALANCES)) {
        assertThat(standby.await(last, Duration.ofMillis(100))).isFalse();
        assertThat(standby.position()).isEqualTo(-1);
        assertThat(standby.failure())
            .hasValueSatisfying(failure ->
                assertThat(failure)
                    .isInstanceOf(ProjectionException.class)
                    .hasMessageContaining(
                        "position 4, but the log ends before 2: reset the projection"));
      }
    }
  }

  @Test
  void aCompetingRebuildDoesNotDropTheActiveGeneration() throws Exception {
    var registry = new ProjectionRegistry(InstantSource.system(), QUICK.lease());
    var generations =
        new TableGenerations(
            new ProjectionContext(
                bank.log, Bank.EVENTS, new Database(database()), registry, QUICK));
    long last = bank.deposit("ann", 1);
    Ownership before = generations.current(Bank.BALANCES);
    projector().rebuild(Bank.BALANCES, 1, _ -> {});

    assertThatThrownBy(() -> generations.createNext(Bank.BALANCES, before, 1, -1))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("another rebuild of balances finished first");
    Ownership current = generations.current(Bank.BALANCES);
    generations.remove(
        Bank.BALANCES, current.generation()); // Simulates a swap whose reply was lost.
    Ownership removed = generations.createNext(Bank.BALANCES, current, 1, -2);
    generations.createNext(Bank.BALANCES, current, 1, -3);
    Ownership taken = generations.acquireAnyVersion(Bank.BALANCES, "rebuild");
    assertThatThrownBy(() -> generations.swap(Bank.BALANCES, taken, removed))
        .isInstanceOf(FencedException.class);

    try (var running = projector().inline(Bank.BALANCES)) {
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    }
  }
}
