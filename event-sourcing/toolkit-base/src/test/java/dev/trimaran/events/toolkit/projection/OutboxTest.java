package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutboxTest {

  @TempDir private Path directory = Path.of("");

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
