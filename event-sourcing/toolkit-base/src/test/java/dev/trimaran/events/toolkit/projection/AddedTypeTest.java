package dev.trimaran.events.toolkit.projection;

import static dev.trimaran.events.toolkit.projection.ProjectionContract.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A definition gains a handler, and keeps its version. */
class AddedTypeTest {
  private static final Projection OLD =
      Projection.named("balances")
          .schema("CREATE TABLE {balances} (account VARCHAR(50), amount BIGINT, deposits BIGINT)")
          .on(
              Opened.class,
              (event, db) -> db.update("INSERT INTO {balances} VALUES (?, 0, 0)", event.account()));
  private static final Projection NEW = OLD.on(Deposited.class, Bank::deposit);

  private final Bank bank = new Bank();
  private final JdbcDatabase database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final Projector projector = Projector.of(bank.log, Bank.EVENTS, database);

  private void run(Projection projection, long position) throws InterruptedException {
    try (var running = projector.inline(projection)) {
      assertThat(running.await(position, LONG)).isTrue();
    }
  }

  @Test
  void earlierEventsNeedARebuildWhileTheOldInstanceContinues() throws Exception {
    try (var old = projector.async(OLD)) {
      bank.deposit("ann", 5);
      assertThat(old.await(bank.deposit("bob"), LONG)).isTrue();
      try (var gained = projector.async(NEW)) {
        assertThat(gained.failure().orElseThrow())
            .hasMessageContainingAll(
                "gained the type Deposited", "position 1", "projector.rebuild(")
            .matches(failure -> ((ProjectionException) failure).needsRebuild());
        assertThat(gained.await(1, Duration.ZERO)).isFalse();
        assertThat(old.await(bank.deposit("eve"), LONG)).isTrue();
        assertThat(projector.needsRebuild(NEW)).isTrue();
        assertThat(projector.needsRebuild(OLD)).isFalse();

        projector.rebuild(NEW, 1, progress -> {});
        assertThat(projector.needsRebuild(NEW)).isFalse();
        Await.until("the failure ends", () -> gained.failure().isEmpty());
        assertThat(gained.await(bank.deposit("ann", 6), LONG)).isTrue();
        assertThat(Bank.shown(database)).isEqualTo(bank.expected());
      }
    }
  }

  @Test
  void anInlineRunFailsEveryTime() throws Exception {
    run(OLD, bank.deposit("ann", 5));
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> run(NEW, 1)).hasMessageContaining("gained the type Deposited");
    }
  }

  @Test
  void laterEventsAndARollbackNeedNoRebuild() throws Exception {
    run(OLD, bank.deposit("ann"));
    long ahead = bank.deposit("ann", 1);
    assertThat(projector.needsRebuild(NEW)).isFalse();
    run(NEW, ahead);
    run(OLD, bank.deposit("ann", 2));
    assertThat(projector.needsRebuild(NEW)).isFalse();
    run(NEW, bank.deposit("ann", 3));
    assertThat(Bank.shown(database)).isEqualTo(bank.expected());
  }
}
