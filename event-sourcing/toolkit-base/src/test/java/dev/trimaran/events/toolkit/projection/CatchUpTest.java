package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CatchUpTest {

  @TempDir private Path directory = Path.of("");

  /** No event matches the projection, so only the checkpoint is written. */
  @Test
  void finishesAfterTheResponseToTheLastCheckpointIsLost() throws Exception {
    var bank = new Bank();
    bank.append("account-ann", new Opened("ann"));
    var commits = new AtomicInteger(Integer.MIN_VALUE);
    var database =
        FaultyDatabase.over(
            new JdbcDatabase("jdbc:sqlite:" + directory.resolve("part.db")),
            new FaultyDatabase.Fault() {
              @Override
              public void before() {}

              @Override
              public void after() throws SQLException {
                if (commits.incrementAndGet() == 2) { // Commit 1 reads the position.
                  throw new SQLTransientConnectionException("the answer is lost");
                }
              }
            });
    var registry = new ProjectionRegistry(InstantSource.system(), Options.DEFAULT.lease());
    var context =
        new ProjectionContext(
            bank.log, Bank.EVENTS, new Database(database), registry, Options.DEFAULT);
    Projection deposits = Projection.named("deposits").on(Deposited.class, Bank::deposit);
    var generations = new TableGenerations(context);
    Ownership owner = generations.acquireByForce(deposits, "test");

    commits.set(0);
    var task = new ProjectionTask(context, deposits, owner);
    new CatchUp(task, generations, new InterruptibleWaits(), Runnable::run).runTo(List.of(1L));

    assertThat(commits.get()).isGreaterThan(1);
    assertThat(generations.positions(owner)).isEqualTo(List.of(1L));
  }
}
