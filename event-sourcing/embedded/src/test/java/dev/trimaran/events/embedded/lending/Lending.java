package dev.trimaran.events.embedded.lending;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerCall;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import javax.sql.DataSource;

/** A library that fines late returns. It also runs on the jars of the last release. */
final class Lending {
  static final Duration PERIOD = Duration.ofSeconds(2);
  private static final Duration LEASE = Duration.ofSeconds(2);

  /** Exceeds the size of a connection pool. */
  private static final int CONCURRENCY = 16;

  sealed interface Event {
    String loan();
  }

  record Lent(String loan) implements Event {}

  record Returned(String loan) implements Event {}

  /** Records which release issued the fine, which the lease does not show. */
  record Fined(String loan, boolean byEarlierRelease) implements Event {}

  /** A process screens a loan before it can fine it, so only a repeated command finds a fine. */
  record Screen(String loan) {}

  /** The result of screening a loan that has a fine. */
  record Barred(String loan, boolean byEarlierRelease) implements Event {}

  private Lending() {}

  /** Opens the log at a JDBC URL or at the addresses of a cluster. */
  static EventStore open(String log, boolean createSchema) {
    return EventStore.over(
        log.startsWith("jdbc:")
            ? PostgresEventLog.builder(pool(log)).createSchema(createSchema).open()
            : RemoteEventLog.connect(log),
        JsonEvents.of(Event.class));
  }

  private static DataSource pool(String url) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMinimumIdle(1);
    return pool;
  }

  /**
   * Takes the log, the database's URL, and the earlier release's class path. Runs until its
   * standard input is closed.
   */
  public static void main(String[] args) throws IOException {
    DataSource database = pool(args[1]);
    EventStore store = open(args[0], true);
    var projector =
        Projector.of(
            store.log(),
            store.events(),
            database,
            Options.DEFAULT.withLease(LEASE),
            InstantSource.system());
    var loans =
        Projection.named("loans")
            .schema("CREATE TABLE {loans} (arrival SERIAL, loan TEXT, event TEXT)")
            .on(
                Event.class,
                (event, db) ->
                    db.update(
                        "INSERT INTO {loans} (loan, event) VALUES (?, ?)",
                        event.loan(),
                        event.toString()));
    boolean isEarlierRelease = isToolkitFrom(args[2]);
    var fines = fines(isEarlierRelease).concurrency(CONCURRENCY);
    store
        .handler("mail")
        .lease(LEASE)
        .concurrency(CONCURRENCY)
        .on(Event.class, (event, call) -> mail(database, event, call))
        .start();
    try (store;
        var _ = projector.async(loans, 2);
        var _ = store.worker(fines).start()) {
      System.out.println("started");
      System.in.readAllBytes();
    }
  }

  private static boolean isToolkitFrom(String classPath) throws IOException {
    String location =
        EventStore.class.getProtectionDomain().getCodeSource().getLocation().toString();
    for (String jar : classPath.split(File.pathSeparator, -1)) {
      if (Files.isSameFile(Path.of(jar), Path.of(URI.create(location)))) {
        return true;
      }
    }
    return false;
  }

  /** Some calls fail at first, so that the instances also hand stuck streams to each other. */
  private static void mail(DataSource database, Event event, HandlerCall call) throws SQLException {
    if (event.loan().endsWith("7") && call.attempt() < 4) {
      throw new SQLException("the mail server is down");
    }
    try (var db = database.getConnection();
        var insert =
            db.prepareStatement(
                "INSERT INTO mails (key, loan, event) VALUES (?, ?, ?) ON CONFLICT DO NOTHING")) {
      insert.setObject(1, call.idempotencyKey());
      insert.setString(2, event.loan());
      insert.setString(3, event.toString());
      insert.execute();
    }
  }

  private static ProcessDefinition<Integer, Event> fines(boolean isEarlierRelease) {
    Decider<Input<Event>, Integer, Action> decider =
        Decider.of(
            0,
            (input, state) ->
                switch (input) {
                  case Input.Happened(Lent lent) ->
                      List.of(
                          new Action.Send(lent.loan(), new Screen(lent.loan())),
                          new Action.Remind("due", PERIOD));
                  case Input.Expired(String loan, String deadline) ->
                      List.of(new Action.Send(loan, new Fined(loan, isEarlierRelease)));
                  default -> List.of(new Action.End());
                },
            (state, action) -> state);
    return ProcessDefinition.of("fines", decider)
        .lease(LEASE)
        .follows(Event.class, Event::loan)
        .commands(
            Screen.class,
            Decider.<Screen, Boolean, Event>of(
                false,
                (screen, isFined) ->
                    isFined ? List.of(new Barred(screen.loan(), isEarlierRelease)) : List.of(),
                (isFined, event) -> isFined || event instanceof Fined))
        .commands(
            Fined.class,
            Decider.<Fined, Integer, Event>of(
                0, (fine, state) -> List.of(fine), (state, event) -> state));
  }
}
