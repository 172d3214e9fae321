package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class RebuildTest {

  /** Exceeds the lag at which a rebuild may acquire the projection. */
  private static final int MANY = 2100;

  @TempDir private Path directory = Path.of("");

  /** Events arrive as fast as they are applied, and each clock read adds a minute. */
  @Test
  void abortsARebuildThatCannotCatchUp() throws Exception {
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("read-models.db"));
    var bank = new Bank();
    var minutes = new AtomicLong();
    Projector projector =
        Projector.of(
            bank.log,
            Bank.EVENTS,
            database,
            Options.DEFAULT,
            () -> Instant.EPOCH.plus(Duration.ofMinutes(minutes.getAndIncrement())));
    try (var running = projector.inline(Bank.BALANCES)) {
      write(bank, running);

      assertThatThrownBy(() -> projector.rebuild(Bank.BALANCES, 1, _ -> write(bank, running)))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("give it more workers");

      assertThat(running.await(bank.deposit("ann", 1), Await.TIMEOUT)).isTrue();
    }
    assertThat(Projector.list(database).getFirst().generation()).isEqualTo(1);
    assertThat(Bank.shown(database)).isEqualTo(bank.expected());
  }

  private static void write(Bank bank, RunningProjection running) {
    try {
      assertThat(running.await(bank.deposit("ann", new long[MANY]), Await.TIMEOUT)).isTrue();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
