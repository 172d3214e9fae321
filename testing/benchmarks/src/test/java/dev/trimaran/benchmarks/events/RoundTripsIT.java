package dev.trimaran.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Counts the statements of the rows of {@code trimaran bench toolkit}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RoundTripsIT {

  private static final int COMMANDS = 200;

  private final RoundTrips trips = new RoundTrips();
  private final HikariDataSource hikari = new HikariDataSource();
  private final DataSource pool = trips.wrap(hikari, DataSource.class);
  private PostgresServer server;

  private interface Step {
    void run() throws Exception;
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
    server.execute("CREATE SCHEMA jdbc; SET search_path = jdbc;" + JdbcBank.SCHEMA);
    hikari.setJdbcUrl(server.url());
  }

  @AfterAll
  void stop() throws Exception {
    hikari.close();
    server.close();
  }

  private double count(int repetitions, Step step) throws Exception {
    long before = trips.count();
    for (int i = 0; i < repetitions; i++) {
      step.run();
    }
    return (double) (trips.count() - before) / repetitions;
  }

  private PostgresEventLog open(String schema) {
    return PostgresEventLog.builder(pool).schema(schema).open();
  }

  @Test
  void aCommandTakesAsManyStatementsAsCodeWrittenByHand() throws Exception {
    try (var log = open("commands");
        Connection plain = pool.getConnection();
        Connection transaction = pool.getConnection()) {
      plain.setSchema("jdbc");
      var bank = new ToolkitBank(log, pool);
      transaction.setAutoCommit(false);
      assertThat(count(3, () -> new JdbcBank(pool).withdraw(plain, "a"))).isEqualTo(2);
      assertThat(count(3, () -> bank.withdraw("a"))).isEqualTo(2);
      assertThat(count(3, () -> bank.withdraw(transaction, "a"))).isEqualTo(2);
    }
  }

  @Test
  void aProjectionTakesAFewStatementsForEachPage() throws Exception {
    try (var log = open("pages")) {
      var bank = new ToolkitBank(log, pool);
      bank.fill(1_000);
      // The start takes about 70 statements. A page takes 3, and 1 for each 1,024 of its 4,096
      // rows.
      assertThat(count(1, bank::catchUp)).isLessThan(200);
    }
  }

  @Test
  void readingYourOwnWriteTakesSevenStatements() throws Exception {
    try (var log = open("visible")) {
      var bank = new ToolkitBank(log, pool);
      Runnable stop = bank.startBalances();
      try {
        // The lease adds a few statements each second.
        assertThat(count(COMMANDS, () -> bank.depositVisibly("a"))).isLessThan(8);
      } finally {
        stop.run();
      }
    }
  }
}
