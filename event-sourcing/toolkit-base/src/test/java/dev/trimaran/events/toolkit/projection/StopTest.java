package dev.trimaran.events.toolkit.projection;

import static dev.trimaran.events.toolkit.projection.ProjectionContract.LONG;
import static dev.trimaran.events.toolkit.projection.ProjectionContract.QUICK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One stream inserts a row that another stream updates, and the insertion fails. */
class StopTest {
  private final Bank bank = new Bank();
  private final JdbcDatabase database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final Set<String> broken = ConcurrentHashMap.newKeySet();
  private final Projection balances =
      Bank.BALANCES.on(
          Opened.class,
          (event, db) -> {
            if (broken.contains(event.account())) {
              throw new IllegalStateException("a bug");
            }
            db.update("INSERT INTO {balances} VALUES (?, 0, 0)", event.account());
          });
  private final Projector projector = projector(QUICK);
  private long last;

  @BeforeEach
  void write() {
    broken.add("ann");
    bank.append("customer-bob", new Opened("bob"));
    bank.append("customer-ann", new Opened("ann"));
    bank.append("invoice-1", new Deposited("ann", 42, 1));
    last = bank.append("customer-eve", new Opened("eve"));
  }

  private Projector projector(Options options) {
    return Projector.of(
        bank.log,
        Bank.EVENTS,
        database,
        options.withLease(Duration.ofMillis(900)),
        InstantSource.system());
  }

  private RunningProjection stopped(boolean inline) throws Exception {
    RunningProjection running = inline ? projector.inline(balances) : projector.async(balances);
    if (inline) {
      assertThat(running.await(last, LONG)).isFalse();
      assertThat(running.failure()).get().asString().contains("has stopped");
    } else {
      Await.until("the projection stops", () -> running.failure().isPresent());
      assertThat(running.await(1, Duration.ZERO)).isFalse();
    }
    assertThat(running.await(0, LONG)).isTrue();
    assertThat(Bank.shown(database)).isEqualTo(Map.of("bob", 0L));
    return running;
  }

  private void assertComplete(RunningProjection running) throws Exception {
    assertThat(running.await(last, LONG)).isTrue();
    assertThat(Bank.shown(database)).isEqualTo(bank.expected());
    assertThat(running.failure()).isEmpty();
    assertThat(Projector.list(database).getFirst().quarantined()).isEmpty();
    assertThat(projector.needsRebuild(balances)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryContinuesInOrder(boolean inline) throws Exception {
    try (var running = stopped(inline)) {
      assertThat(running.failure().orElseThrow())
          .hasMessageContainingAll(
              "Opened, event 0 of customer-ann", "a bug", "independentStreams()");
      assertThatThrownBy(() -> projector.retry(balances, "customer-ann"))
          .hasMessageContaining("a bug");
      broken.clear();
      broken.add("eve");
      assertThat(projector.retryAll(balances))
          .extracting(Quarantined::stream)
          .containsExactly("customer-eve");
      broken.clear();
      projector.retry(balances, "customer-eve");
      assertThat(Bank.shown(database)).isEqualTo(bank.expected());
      assertComplete(running);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void executesAStoredRequest(boolean inline) throws Exception {
    try (var running = stopped(inline)) {
      broken.clear();
      assertThat(Projector.admin(database).retry("balances", "customer-ann").position()).isOne();
      assertComplete(running);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRebuildOmitsASkippedEvent(boolean isRequested) throws Exception {
    try (var running = stopped(true)) {
      if (isRequested) {
        Projector.admin(database).skipAll("balances");
      } else {
        projector.skip(balances, "customer-ann");
      }
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(running.failure()).isEmpty();
    }
    broken.clear();
    projector.rebuild(balances, 1, progress -> {});
    assertThat(Bank.shown(database)).isEqualTo(Map.of("bob", 0L, "eve", 0L));
  }

  @Test
  void aStandbyReportsTheEventAndTriesItAfterAFailover() throws Exception {
    RunningProjection old = stopped(false);
    try (var fixed = projector.async(Bank.BALANCES)) {
      try (old) {
        assertThat(fixed.failure().orElseThrow())
            .hasMessageContainingAll("has stopped", "customer-ann");
      }
      assertComplete(fixed);
    }
  }

  @Test
  void aRebuildPassesTheEventOnlyAfterAFix() throws Exception {
    try (var running = stopped(true)) {
      assertThatThrownBy(() -> projector.rebuild(balances, 1, progress -> {}))
          .hasMessageContaining("has stopped");
      assertThat(Bank.shown(database)).isEqualTo(Map.of("bob", 0L));
      broken.clear();
      projector.rebuild(balances, 1, progress -> {});
      assertThat(Bank.shown(database)).isEqualTo(bank.expected());
      assertComplete(running);
    }
  }

  @Test
  void aDefinitionThatDropsTheTypePassesTheEvent() throws Exception {
    stopped(true).close();
    try (var running =
        projector.inline(Projection.named("balances").on(Deposited.class, (event, db) -> {}))) {
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(running.failure()).isEmpty();
    }
  }

  @Test
  void unlimitedRetriesNeedNoOperator() throws Exception {
    var forever = new Backoff(Duration.ZERO, Duration.ZERO, Backoff.FOREVER.attempts());
    try (var running = projector(QUICK.withPoison(forever)).async(balances)) {
      Await.until("the projection stops", () -> running.failure().isPresent());
      broken.clear();
      assertComplete(running);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void independentStreamsContinueButAwaitCoversTheFailedStream(boolean isPartitioned)
      throws Exception {
    stopped(true).close();
    Projection definition = isPartitioned ? balances : balances.independentStreams();
    try (var owner = projector.async(definition, isPartitioned ? 2 : 1);
        var standby = projector.async(definition, isPartitioned ? 2 : 1)) {
      for (RunningProjection running : new RunningProjection[] {owner, standby}) {
        assertThat(running.await(last, LONG)).isTrue();
        assertThat(running.await(1, Duration.ZERO)).isFalse();
        Await.until(
            "the quarantine is reported",
            () -> running.failure().toString().contains("has quarantined stream customer-ann"));
      }
      broken.clear();
      projector.retry(definition, "customer-ann");
      assertThat(standby.await(1, LONG)).isTrue();
      assertThat(owner.await(1, LONG)).isTrue();
      assertThat(projector.needsRebuild(definition)).isFalse();
    }
  }

  /** Earlier releases quarantined the streams of every projection. */
  private void quarantine() throws InterruptedException {
    try (var running = projector.inline(balances.independentStreams())) {
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(running.await(1, LONG)).isFalse();
    }
  }

  @Test
  void aRetryOfAnEarlierQuarantineAsksForARebuild() throws Exception {
    quarantine();
    broken.clear();
    projector.retry(balances, "customer-ann");
    try (var running = projector.inline(balances)) {
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(running.failure().orElseThrow()).hasMessageContaining("projector.rebuild(");
      assertThat(projector.needsRebuild(balances)).isTrue();
      assertThat(projector.needsRebuild(balances.independentStreams())).isFalse();
      projector.rebuild(balances, 1, progress -> {});
      last = bank.append("invoice-2", new Deposited("ann", 1, 2));
      assertComplete(running);
    }
  }

  @Test
  void aRebuildDoesNotPassAnEarlierQuarantine() throws InterruptedException, SQLException {
    quarantine();
    assertThatThrownBy(() -> projector.rebuild(balances, 1, progress -> {}))
        .hasMessageContaining("event 0 of customer-ann");
    broken.clear();
    projector.rebuild(balances, 1, progress -> {});
    assertThat(Bank.shown(database)).isEqualTo(bank.expected());
  }
}
