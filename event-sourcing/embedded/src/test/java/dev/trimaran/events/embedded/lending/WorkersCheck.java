package dev.trimaran.events.embedded.lending;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.ChildJvm;
import dev.trimaran.testsupport.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Runs two instances of {@link Lending} on an earlier release, and then through a deployment,
 * kills, a reset, a rollback and a second deployment. After each phase, it checks every fine, row
 * and handler call, and that no finished command was repeated.
 */
final class WorkersCheck implements AutoCloseable {
  private static final int KILLS = 4;

  /**
   * An event can commit this long after its timestamp, so a deadline in between may overtake it.
   */
  private static final Duration MAX_COMMIT_DELAY = Duration.ofMillis(500);

  private record Release(String version, String classPath) {
    String jars() {
      return classPath + File.pathSeparator;
    }
  }

  private final Release earlier;
  private final String log;
  private final JdbcDatabase database;
  private final Path directory;
  private final EventStore store;
  private final Deque<Process> instances = new ArrayDeque<>();
  private final List<Lending.Barred> excused = new ArrayList<>();
  private int loans;
  private int checked;

  private WorkersCheck(Release earlier, String log, String url, Path directory)
      throws SQLException, IOException {
    this.earlier = earlier;
    this.log = log;
    this.database = new JdbcDatabase(url);
    this.directory = directory;
    try (var db = database.getConnection();
        var statement = db.createStatement()) {
      statement.execute(
          "CREATE TABLE mails (arrival SERIAL, key UUID UNIQUE, loan TEXT, event TEXT)");
    }
    // The earlier release creates the log, as in an existing installation.
    start(earlier.jars(), () -> {});
    this.store = Lending.open(log, false);
  }

  /**
   * Takes an empty directory, the addresses of a cluster, and the earlier release's version and
   * class path.
   */
  public static void main(String[] args) throws Exception {
    Path directory = Path.of(args[0]);
    var earlier = new Release(args[2], args[3]);
    try (var server = PostgresServer.start(directory, FreePorts.pick())) {
      for (boolean usesCluster : List.of(false, true)) {
        String url = server.newDatabase();
        System.out.println(usesCluster ? "three nodes" : "PostgreSQL");
        try (var check = new WorkersCheck(earlier, usesCluster ? args[1] : url, url, directory)) {
          check.run();
        }
      }
    }
  }

  private void run() throws Exception {
    start(earlier.jars());
    lend(20);
    check("release " + earlier.version());
    assertThat(isEarlierReleaseActive()).isTrue();
    replaceBoth("");
    check("deployment");
    assertThat(isEarlierReleaseActive()).isFalse();
    for (int i = 0; i < KILLS; i++) {
      lend(30);
      instances.remove().destroyForcibly().waitFor();
      start("");
    }
    check(KILLS + " kills");
    WorkerAdmin.processes(store.log()).reset("fines");
    lend(10);
    check("reset");
    replaceBoth(earlier.jars());
    check("rollback");
    assertThat(isEarlierReleaseActive()).isTrue();
    // The earlier release has rewritten the checkpoint without the fields that it does not know.
    replaceBoth("");
    WorkerAdmin.processes(store.log()).reset("fines");
    lend(10);
    check("second deployment and reset");
    assertThat(isEarlierReleaseActive()).isFalse();
  }

  private void replaceBoth(String jars) throws Exception {
    for (int i = 0; i < 2; i++) {
      lend(20);
      Process old = instances.remove();
      old.getOutputStream().close();
      Await.until("the instance has stopped", () -> !old.isAlive());
      assertThat(old.exitValue()).isZero();
      start(jars);
    }
    lend(20);
  }

  private void start(String jars) throws IOException {
    start(jars, () -> lend(1));
  }

  private void start(String jars, Runnable meanwhile) throws IOException {
    List<String> command = new ArrayList<>(ChildJvm.java(Lending.class.getName(), "256m"));
    int classPath = command.indexOf("-cp") + 1;
    command.set(classPath, jars + command.get(classPath));
    command.addAll(List.of(log, database.url(), earlier.classPath()));
    Path output = Files.createTempFile(directory, "instance", ".log");
    instances.add(
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start());
    Await.until(
        "the instance has started; see " + output,
        () -> {
          meanwhile.run();
          return Files.readAllLines(output).contains("started");
        });
  }

  /** Two of three items are returned, about a second after they were lent. */
  private void lend(int count) {
    for (int i = 0; i < count; i++, loans++) {
      store.append(
          "loan-" + loans, ExpectedRevision.ANY, List.of(new Lending.Lent("loan-" + loans)));
      if (loans - 8 >= checked && loans % 3 != 0) {
        String loan = "loan-" + (loans - 8);
        store.append(loan, ExpectedRevision.ANY, List.of(new Lending.Returned(loan)));
      }
      Await.pause(Duration.ofMillis(100));
    }
  }

  private void check(String phase) throws SQLException {
    int first = checked;
    int fines = 0;
    try (Connection db = database.getConnection()) {
      for (; checked < loans; checked++) {
        String loan = "loan-" + checked;
        List<RecordedEvent> events = store.log().read(Read.stream(loan).upToDate()).events();
        Instant due = events.getFirst().created().plus(Lending.PERIOD);
        Instant returned =
            events.stream()
                .filter(event -> event.type().equals("Returned"))
                .map(RecordedEvent::created)
                .findFirst()
                .orElse(Instant.MAX);
        // The process takes its second step when the item is returned or the deadline fires.
        Await.until(
            loan + " is decided",
            () -> store.log().read(Read.stream("process:fines-" + loan).upToDate()).last() >= 1);
        Await.until(loan + " is fined", () -> returned.isBefore(due) || !finesOf(loan).isEmpty());
        Await.asserted(() -> {
          List<String> expected = store.read(loan).stream().map(Object::toString).toList();
          assertThat(rows(db, "loans", loan)).isEqualTo(expected).doesNotHaveDuplicates();
          assertThat(rows(db, "mails", loan)).isEqualTo(expected);
        });
        List<Lending.Fined> issued = finesOf(loan);
        assertThat(issued).hasSizeLessThanOrEqualTo(1);
        fines += issued.size();
        if (returned.isBefore(due.minus(MAX_COMMIT_DELAY))) {
          assertThat(issued).as("the fines of %s, which was returned in time", loan).isEmpty();
        }
      }
    }
    checkRepeatedCommands(first);
    System.out.printf("  %s: %s loans, %s fines%n", phase, loans - first, fines);
  }

  /** Only the earlier release may repeat a finished command, and only within the same phase. */
  private void checkRepeatedCommands(int firstOfPhase) {
    for (int i = 0; i < loans; i++) {
      for (Object event : store.read("loan-" + i)) {
        if (event instanceof Lending.Barred barred) {
          if (barred.byEarlierRelease() && i >= firstOfPhase) {
            excused.add(barred);
          }
          assertThat(excused).as("a finished command was repeated").contains(barred);
        }
      }
    }
  }

  private List<Lending.Fined> finesOf(String loan) {
    return store.read(loan).stream()
        .filter(Lending.Fined.class::isInstance)
        .map(Lending.Fined.class::cast)
        .toList();
  }

  /** The last loan of a phase is never returned, so the active instance has fined it. */
  private boolean isEarlierReleaseActive() {
    return finesOf("loan-" + (loans - 1)).getFirst().byEarlierRelease();
  }

  private static List<String> rows(Connection db, String table, String loan) throws SQLException {
    List<String> events = new ArrayList<>();
    try (var query =
        db.prepareStatement("SELECT event FROM " + table + " WHERE loan = ? ORDER BY arrival")) {
      query.setString(1, loan);
      for (ResultSet rows = query.executeQuery(); rows.next(); ) {
        events.add(rows.getString(1));
      }
    }
    return events;
  }

  @Override
  public void close() {
    instances.forEach(Process::destroyForcibly);
    store.close();
  }
}
