package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockJumpTest {

  @TempDir private Path directory = Path.of("");

  private final AtomicReference<Instant> now =
      new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
  private final ProjectionRegistry registry =
      new ProjectionRegistry(now::get, Duration.ofMillis(50));

  @Test
  void aRenewalIsDueAfterTheClockWasSetBack() {
    Instant renewal = registry.nextRenewal();
    assertThat(registry.isDue(renewal)).isFalse();
    now.updateAndGet(time -> time.minusSeconds(3600));
    assertThat(registry.isDue(renewal)).isTrue();
  }

  @Test
  void theLeaseOfACrashedOwnerEndsAfterTheClockWasSetBack() throws Exception {
    var bank = new Bank();
    var database = new Database(new JdbcDatabase("jdbc:sqlite:" + directory.resolve("jump.db")));
    var generations =
        new TableGenerations(
            new ProjectionContext(bank.log, Bank.EVENTS, database, registry, Options.DEFAULT));
    generations.acquireByForce(Bank.BALANCES, "crashed");
    assertThat(generations.acquire(Bank.BALANCES, "standby", false)).isNull();

    now.updateAndGet(time -> time.minusSeconds(3600));
    assertThat(generations.acquire(Bank.BALANCES, "standby", false)).isNull();
    Await.until(
        "the lease ends",
        () -> database.read(db -> registry.holder(db, Bank.BALANCES.name())).isEmpty());
    assertThat(generations.acquire(Bank.BALANCES, "standby", false)).isNotNull();
  }
}
