package dev.trimaran.benchmarks.projections;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;

/** The benchmark's read model, which has one row per account. */
final class Balances {

  sealed interface Event {}

  record Opened(long account, String owner) implements Event {}

  record Deposited(long account, long amount) implements Event {}

  private static final JsonEvents EVENTS = JsonEvents.of(Event.class);
  private static final String INSERT = "INSERT INTO {balances} VALUES (?, ?, 0)";
  private static final String ADD = "UPDATE {balances} SET amount = amount + ? WHERE account = ?";

  private static final Projection PROJECTION =
      Projection.named("balances")
          .schema(
              """
              CREATE TABLE {balances} (account BIGINT PRIMARY KEY, owner VARCHAR NOT NULL,
                amount BIGINT NOT NULL)\
              """)
          .on(Opened.class, (event, db) -> db.update(INSERT, event.account(), event.owner()))
          .on(Deposited.class, (event, db) -> db.update(ADD, event.amount(), event.account()));

  private final JdbcDatabase database;
  private final GeneratedLog log;

  Balances(String url, GeneratedLog log) {
    this.database = new JdbcDatabase(url);
    this.log = log;
  }

  /**
   * Runs the projection with the given number of workers, and returns how many nanoseconds it took
   * to process {@code events} events.
   */
  long project(long events, int workers, int batch) throws IOException, InterruptedException {
    Projector.reset(database, "balances");
    Options options = Options.DEFAULT.withBatch(batch);
    Projector projector = Projector.of(log, EVENTS, database, options, InstantSource.system());
    long startNanos = System.nanoTime();
    try (RunningProjection running = projector.async(PROJECTION, workers)) {
      if (!running.await(events - 1, Duration.ofSeconds(60 + events / 500))) {
        throw new IOException("the projection timed out at position " + running.position());
      }
      return System.nanoTime() - startNanos;
    }
  }

  /**
   * Rebuilds the existing read model. Returns how many nanoseconds it took until the rebuilt tables
   * replaced the old tables.
   */
  long rebuild(int workers) throws InterruptedException {
    long startNanos = System.nanoTime();
    Projector.of(log, EVENTS, database).rebuild(PROJECTION, workers, _ -> {});
    return System.nanoTime() - startNanos;
  }

  /**
   * Runs the baseline and returns the elapsed nanoseconds. For each event, the baseline updates the
   * table, saves its position in the log and commits.
   */
  long runBaseline(long events) throws SQLException {
    try (Connection db = database.getConnection();
        Statement schema = db.createStatement()) {
      schema.execute("DROP TABLE IF EXISTS naive");
      schema.execute("DROP TABLE IF EXISTS naive_checkpoint");
      schema.execute(
          "CREATE TABLE naive (account BIGINT PRIMARY KEY, owner VARCHAR, amount BIGINT)");
      schema.execute("CREATE TABLE naive_checkpoint (next_position BIGINT)");
      schema.execute("INSERT INTO naive_checkpoint VALUES (0)");
      db.setAutoCommit(false);
      try (PreparedStatement insert = db.prepareStatement(INSERT.replace("{balances}", "naive"));
          PreparedStatement add = db.prepareStatement(ADD.replace("{balances}", "naive"));
          PreparedStatement move =
              db.prepareStatement("UPDATE naive_checkpoint SET next_position = ?")) {
        long startNanos = System.nanoTime();
        for (long position = 0; position < events; position++) {
          change(log.event(position), insert, add);
          move.setLong(1, position + 1);
          move.executeUpdate();
          db.commit();
        }
        return System.nanoTime() - startNanos;
      }
    }
  }

  private static void change(RecordedEvent event, PreparedStatement insert, PreparedStatement add)
      throws SQLException {
    switch ((Event) EVENTS.read(event).getFirst()) {
      case Opened(long account, String owner) -> {
        insert.setLong(1, account);
        insert.setString(2, owner);
        insert.executeUpdate();
      }
      case Deposited(long account, long amount) -> {
        add.setLong(1, amount);
        add.setLong(2, account);
        add.executeUpdate();
      }
    }
  }

  /** Returns the sum of all balances, which is used to verify that no event was missed. */
  long sum() throws SQLException {
    try (Connection db = database.getConnection();
        Statement statement = db.createStatement();
        ResultSet row = statement.executeQuery("SELECT SUM(amount) FROM balances")) {
      row.next();
      return row.getLong(1);
    }
  }
}
