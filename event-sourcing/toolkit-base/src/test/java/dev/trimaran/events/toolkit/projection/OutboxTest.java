package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboxTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void aFailedEffectIsRetriedAfterTheClockWasSetBack() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("outbox.db"));
    var now = new AtomicReference<>(Instant.parse("2026-01-01T00:00:00Z"));
    Projector projector = Projector.of(bank.log, Bank.EVENTS, database, Options.DEFAULT, now::get);
    try (var running = projector.inline(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("ann", 1), ProjectionContract.LONG)).isTrue();
    }
    projector.deliver(
        Bank.BALANCES,
        effect -> {
          throw new IOException("the receiver is down");
        });
    assertThat(projector.deliver(Bank.BALANCES, effect -> {})).isZero();

    now.updateAndGet(time -> time.minusSeconds(3600));
    assertThat(projector.deliver(Bank.BALANCES, effect -> {})).isOne();
  }

  @Test
  void anInterruptStopsTheDeliveryOfEffects() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("outbox.db"));
    Projector projector = Projector.of(bank.log, Bank.EVENTS, database);
    try (var running = projector.inline(Bank.BALANCES)) {
      bank.deposit("ann", 1);
      assertThat(running.await(bank.deposit("bob", 1), ProjectionContract.LONG)).isTrue();
    }
    List<String> tried = new ArrayList<>();

    int done =
        projector.deliver(
            Bank.BALANCES,
            effect -> {
              tried.add(effect.payload());
              throw new InterruptedException("the application ends");
            });

    assertThat(Thread.interrupted()).isTrue();
    assertThat(done).isZero();
    assertThat(tried).containsExactly("ann:1");
  }
}
