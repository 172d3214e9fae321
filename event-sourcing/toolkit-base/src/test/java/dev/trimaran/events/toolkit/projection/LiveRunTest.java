package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LiveRunTest {

  @TempDir private Path directory = Path.of("");

  @Test
  void aLiveProjectionRejectsEffects() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("live.db"));
    Projection mail =
        Projection.named("mail")
            .on(Deposited.class, (event, db) -> db.effect("mail", event.account()));

    try (var running = Projector.of(bank.log, Bank.EVENTS, database).live(mail)) {
      assertThat(running.await(bank.deposit("ann", 1), ProjectionContract.LONG)).isTrue();
      assertThat(running.failure())
          .hasValueSatisfying(failure ->
              assertThat(failure).hasMessageContaining("a live projection cannot have effects"));
    }
  }
}
