package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.projection.Bank.Opened;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two tables in H2, where each statement on the schema is a transaction of its own. */
final class ViewSwapTest {

  private final Bank bank = new Bank();

  /** Writes the same mark into both tables. */
  private static Projection marking(int mark) {
    return Projection.named("marks")
        .schema("CREATE TABLE {one} (mark INT)", "CREATE TABLE {two} (mark INT)")
        .on(
            Opened.class,
            (_, db) -> {
              db.update("INSERT INTO {one} VALUES (?)", mark);
              db.update("INSERT INTO {two} VALUES (?)", mark);
            });
  }

  private static DataSource database(String name) {
    return new JdbcDatabase("jdbc:h2:mem:" + name + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=200");
  }

  private Projector projector(DataSource database) {
    return Projector.of(bank.log, Bank.EVENTS, database);
  }

  /** What a reader of both tables sees. */
  private static List<String> shown(DataSource database) throws SQLException {
    try (Connection db = database.getConnection()) {
      return Database.query(
          db,
          "SELECT a.mark, b.mark FROM one a CROSS JOIN two b",
          row -> row.getInt(1) + " and " + row.getInt(2));
    }
  }

  private void start(DataSource database, int mark) throws InterruptedException {
    try (var running = projector(database).inline(marking(mark))) {
      assertThat(running.await(0, ProjectionContract.LONG)).isTrue();
    }
  }

  /** Something that is done before each statement on the schema and around each commit. */
  private interface Step extends FaultyDatabase.Fault {
    void next() throws SQLException;

    @Override
    default void before() throws SQLException {
      next();
    }

    @Override
    default void after() throws SQLException {
      next();
    }

    @Override
    default void before(String statement) throws SQLException {
      next();
    }
  }

  @Test
  void readersOfTwoTablesSeeOneGenerationAtEachMoment() throws Exception {
    DataSource database = database("moments");
    bank.deposit("ann");
    start(database, 1);
    Set<List<String>> seen = new LinkedHashSet<>();
    Step look = () -> seen.add(shown(database));

    projector(FaultyDatabase.over(database, look)).rebuild(marking(2), 1, _ -> {});

    assertThat(seen).containsExactly(List.of("1 and 1"), List.of("2 and 2"));
    assertThat(shown(database)).containsExactly("2 and 2");
  }

  @Test
  @Tag("slow")
  void whereverAProcessDiesTheNextOneGoesOn() throws Exception {
    bank.deposit("ann");
    boolean died = true;
    for (int step = 1; died; step += 4) { // each would take some seconds more
      DataSource database = database("cut" + step);
      var started = new AtomicBoolean();
      died = diesAt(step, database, started);
      if (started.get()) {
        assertThat(shown(database))
            .as("step " + step)
            .containsAnyOf("1 and 1", "2 and 2")
            .hasSize(1);
      }

      start(database, 3);
      assertThat(shown(database))
          .as("step " + step)
          .hasSize(1)
          .containsAnyOf("1 and 1", "2 and 2", "3 and 3");
      projector(database).rebuild(marking(4), 1, _ -> {});
      assertThat(shown(database)).as("step " + step).containsExactly("4 and 4");
    }
  }

  /** Starts a projection and rebuilds it, unless the process is gone before that. */
  private boolean diesAt(int step, DataSource database, AtomicBoolean started)
      throws InterruptedException {
    var steps = new int[1];
    Step death =
        () -> {
          if (++steps[0] >= step) {
            throw new Death();
          }
        };
    DataSource mortal = FaultyDatabase.over(database, death);
    try {
      start(mortal, 1);
      started.set(true);
      projector(mortal).rebuild(marking(2), 1, _ -> {});
      return false;
    } catch (Death | ProjectionException _) { // the latter when a worker of the rebuild died
      return true;
    }
  }

  /** Nothing catches it, and nothing comes after it. */
  private static final class Death extends Error {
    private static final long serialVersionUID = 1;
  }

  @Test
  void aDatabaseThatIsOpenedAgainWithinTheSwapShowsOneGeneration(@TempDir Path directory)
      throws Exception {
    var database = new JdbcDatabase("jdbc:h2:" + directory.resolve("marks") + ";DB_CLOSE_DELAY=-1");
    bank.deposit("ann");
    start(database, 1);
    Step death =
        new Step() {
          private boolean leads;

          @Override
          public void next() {
            if (leads) {
              throw new Death();
            }
          }

          @Override
          public void before(String statement) {
            next();
            leads = statement.contains("two FOR two_g0"); // the last that is done
          }
        };
    assertThatThrownBy(
            () -> projector(FaultyDatabase.over(database, death)).rebuild(marking(2), 1, _ -> {}))
        .isInstanceOf(Death.class);
    shutDown(database);

    assertThat(shown(database)).containsExactly("1 and 1");
    projector(database).rebuild(marking(3), 1, _ -> {});
    assertThat(shown(database)).containsExactly("3 and 3");
    shutDown(database);
  }

  private static void shutDown(DataSource database) throws SQLException {
    try (Connection db = database.getConnection()) {
      Dialect.execute(db, "SHUTDOWN");
    }
  }

  @Test
  void ofTwoRebuildsThatBeginAtOnceNoneEmptiesTheTablesOfTheOther() throws Exception {
    DataSource database = database("rivals");
    bank.deposit("ann");
    start(database, 1);
    var met = new AtomicBoolean();
    Step rival =
        new Step() {
          @Override
          public void next() {}

          @Override
          public void before(String statement) {
            if (statement.startsWith("CREATE TABLE one_g2") && met.compareAndSet(false, true)) {
              rebuild(database, 2);
            }
          }
        };

    rebuild(FaultyDatabase.over(database, rival), 3);

    assertThat(met).isTrue();
    assertThat(shown(database)).containsAnyOf("2 and 2", "3 and 3").hasSize(1);
  }

  /** As far as nobody else does. */
  private void rebuild(DataSource database, int mark) {
    try {
      projector(database).rebuild(marking(mark), 1, _ -> {});
    } catch (ProjectionException e) {
      assertThat(e).hasMessageContaining("rebuild");
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** H2 looks for what is missing before it waits for whoever creates the same. */
  @Test
  void manyMayCreateTheLedgerAtOnce() throws Exception {
    int rivals = 4;
    var together = new CyclicBarrier(rivals);
    try (var threads = Executors.newFixedThreadPool(rivals)) {
      for (int round = 0; round < 50; round++) {
        DataSource database = database("ledger" + round);
        List<Callable<Boolean>> creators =
            Collections.nCopies(
                rivals,
                () -> {
                  try (Connection db = database.getConnection()) {
                    together.await();
                    ProjectionRegistry.create(db, Dialect.H2);
                    return true;
                  }
                });
        for (Future<Boolean> created : threads.invokeAll(creators)) {
          assertThat(created.get()).isTrue();
        }
        shutDown(database);
      }
    }
  }
}
