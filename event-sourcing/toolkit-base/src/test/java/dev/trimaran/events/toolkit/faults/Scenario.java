package dev.trimaran.events.toolkit.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.faults.Application.Command;
import dev.trimaran.events.toolkit.faults.Checker.Stored;
import dev.trimaran.events.toolkit.faults.Checker.Violation;
import dev.trimaran.events.toolkit.faults.CommitProxy.Loss;
import dev.trimaran.events.toolkit.faults.Journal.Kind;
import dev.trimaran.events.toolkit.faults.Posted.Style;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.postgresql.ds.PGSimpleDataSource;
import tools.jackson.databind.json.JsonMapper;

/** Two instances on a new database. Each step waits for evidence that it has taken effect. */
final class Scenario implements AutoCloseable {

  private static final String CHECKPOINT_TYPE = "ProcessProgress";
  private static final int KILLED_STATUS = 128 + 9;

  private interface Fault {
    void inject() throws Exception;
  }

  private interface RowMapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  private final PostgresServer server;
  private final Random random;
  private final PGSimpleDataSource database = new PGSimpleDataSource();
  private final CommitProxy proxy;
  private final Instances instances;

  Scenario(PostgresServer server, Path directory, Random random) throws IOException, SQLException {
    this.server = server;
    this.random = random;
    String url = server.newDatabase();
    database.setUrl(url);
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE orders (name text)");
      statement.execute(PostgresEventLog.schemaSql(PostgresEventLog.DEFAULT_SCHEMA));
      // The checks need all checkpoints.
      statement.execute("UPDATE trimaran.event_log SET retention = '1 day'");
    }
    proxy = new CommitProxy(server.port());
    String proxied = url.replace(":" + server.port(), ":" + proxy.port());
    instances = new Instances(directory, proxied + "&sslmode=disable");
    instances.start(random.nextLong());
    instances.start(random.nextLong());
  }

  /** Closes the active handler several times, with conflicts, rollbacks and failing calls. */
  void handOverGracefully(int times) throws IOException {
    instances.executeOnAll(Command.START_HANDLER);
    instances.executeOnAll(Command.START_WRITERS);
    for (int i = 0; i < times; i++) {
      int active = instances.awaitNext(Kind.HANDLER_FAILED, entry -> true).instance();
      instances.execute(active, Command.CLOSE_HANDLER);
      awaitSuccessor(active);
      instances.execute(active, Command.START_HANDLER);
    }
    instances.await(0, Kind.REJECTED, entry -> true);
    instances.await(0, Kind.ROLLED_BACK, entry -> true);
  }

  /** Injects every fault once per round, in random order. */
  void injectFaults(int rounds) throws Exception {
    List<Fault> faults = new ArrayList<>();
    faults.add(this::killDatabase);
    faults.add(this::killActiveInstance);
    faults.add(this::pauseActiveInstance);
    for (Loss loss : Loss.values()) {
      faults.add(() -> proxy.inject(loss, CHECKPOINT_TYPE));
      for (Style style : Style.values()) {
        if (style != Style.ROLLED_BACK_TRANSACTION) {
          faults.add(() -> proxy.inject(loss, style.marker()));
        }
      }
    }
    instances.executeOnAll(Command.START_HANDLER_WITH_SHORT_LEASE);
    instances.executeOnAll(Command.START_WRITERS);
    for (int round = 0; round < rounds; round++) {
      Collections.shuffle(faults, random);
      for (Fault fault : faults) {
        Await.pause(Duration.ofMillis(random.nextInt(20)));
        fault.inject();
        for (int instance : instances.running()) {
          instances.awaitNext(Kind.ACKNOWLEDGED, entry -> entry.instance() == instance);
        }
      }
    }
  }

  private void killDatabase() throws Exception {
    server.kill();
    int logged = server.log().length();
    server.restart();
    assertThat(server.log().substring(logged)).contains("automatic recovery in progress");
  }

  private void killActiveInstance() throws IOException {
    int victim = prepareVictim();
    assertThat(instances.kill(victim)).isEqualTo(KILLED_STATUS);
    int replacement = instances.start(random.nextLong());
    instances.execute(replacement, Command.START_HANDLER_WITH_SHORT_LEASE);
    instances.execute(replacement, Command.START_WRITERS);
    awaitSuccessor(victim);
  }

  /** Resumes the instance once a write of its own position would move the checkpoint backward. */
  private void pauseActiveInstance() throws Exception {
    int victim = prepareVictim();
    instances.signal(victim, "STOP");
    long unseen =
        instances.awaitNext(Kind.ACKNOWLEDGED, entry -> entry.instance() != victim).position();
    awaitSuccessor(victim);
    Await.until("the successor saves a checkpoint", () -> checkpoints().getLast() > unseen);
    instances.signal(victim, "CONT");
  }

  /** Returns the instance with the active handler. Half of the time, it holds the log's lock. */
  private int prepareVictim() throws IOException {
    int active = instances.awaitNext(Kind.HANDLED, entry -> true).instance();
    if (random.nextBoolean()) {
      instances.execute(active, Command.HOLD_LOCK);
    }
    return active;
  }

  private void awaitSuccessor(int previous) throws IOException {
    instances.awaitNext(Kind.HANDLED, entry -> entry.instance() != previous);
  }

  /** Stops the writers, lets the subscribers and the handler finish, and checks the history. */
  Map<Violation, String> check() throws IOException, SQLException {
    instances.executeOnAll(Command.STOP_WRITERS);
    List<Stored> events = storedEvents();
    long last = events.getLast().position();
    for (int instance : instances.running()) {
      instances.await(
          0, Kind.RECEIVED, entry -> entry.instance() == instance && entry.position() >= last);
    }
    try (var log = PostgresEventLog.open(database)) {
      Await.that("the handler has finished")
          .until(
              () -> WorkerAdmin.handlers(log).status(Application.HANDLER),
              status ->
                  status.position() > last
                      && status.lag().orElseThrow() == 0
                      && status.stuck().isEmpty());
    }
    instances.executeOnAll(Command.CLOSE_HANDLER);

    assertThat(checkpoints()).as("the handler's checkpoints").isNotEmpty().isSorted();
    String gaps = "SELECT max(position) - min(position) + 1 - count(*) FROM trimaran.events";
    assertThat(query(gaps, row -> row.getLong(1))).as("unused positions").containsExactly(0L);
    Set<String> rows = Set.copyOf(query("SELECT name FROM orders", row -> row.getString(1)));
    return Checker.check(events, rows, instances.journal());
  }

  /** Reads the table, so that a bug in the log's reads cannot hide itself. */
  private List<Stored> storedEvents() throws SQLException {
    return query(
        "SELECT position, stream, revision, data FROM trimaran.events WHERE type = 'Posted' ORDER BY 1",
        row -> {
          Posted event = JsonMapper.shared().readValue(row.getBytes(4), Posted.class);
          return new Stored(row.getLong(1), row.getString(2), row.getLong(3), event);
        });
  }

  private List<Long> checkpoints() throws SQLException {
    return query(
        "SELECT data FROM trimaran.events WHERE type = '" + CHECKPOINT_TYPE + "' ORDER BY position",
        row -> JsonMapper.shared().readTree(row.getBytes(1)).required("position").longValue());
  }

  private <T> List<T> query(String sql, RowMapper<T> mapper) throws SQLException {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      List<T> values = new ArrayList<>();
      while (rows.next()) {
        values.add(mapper.map(rows));
      }
      return values;
    }
  }

  @Override
  public void close() throws IOException {
    instances.close();
    proxy.close();
  }
}
