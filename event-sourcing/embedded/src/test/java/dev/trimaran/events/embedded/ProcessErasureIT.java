package dev.trimaran.events.embedded;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches the storage of each kind of log for the data of erased processes. */
class ProcessErasureIT {
  record Ordered(String order, boolean isLast) {}

  record Customer(String email) {}

  private final List<Input<Ordered>> inputs = new ArrayList<>();

  @Test
  void erasesAProcessFromTheInMemoryLog() throws Exception {
    var log = new MemoryEventLog();
    check(
        log,
        () -> {
          log.scavenge();
          return inQueries(log);
        });
  }

  @Test
  void erasesAProcessFromTheFilesOfTheEmbeddedStore(@TempDir Path directory) throws Exception {
    try (var log = EmbeddedEvents.start(directory)) {
      check(
          log,
          () -> {
            log.scavenge();
            return inFiles(directory);
          });
    }
    try (var log = EmbeddedEvents.start(directory)) {
      checkEnded(log);
    }
  }

  @Test
  void erasesAProcessFromPostgres(@TempDir Path directory) throws Exception {
    try (var server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
        var pool = new HikariDataSource()) {
      pool.setJdbcUrl(server.url());
      try (var log = PostgresEventLog.open(pool)) {
        check(
            log,
            () -> {
              log.scavenge();
              return inRows(pool);
            });
      }
    }
  }

  private void check(EventLog log, Callable<Set<String>> scavengeAndSearch) throws Exception {
    WorkerAdmin admin = WorkerAdmin.processes(log);
    try (var worker = worker(log, Duration.ZERO)) {
      deliver(
          log, worker, new Ordered("a", false), new Ordered("b", false), new Ordered("a", true));
      assertThat(scavengeAndSearch.call()).containsExactly("a", "b");

      assertThat(admin.eraseEnded("billing", false).erased()).isOne();
      assertThatThrownBy(() -> admin.erase("billing", "b", false)).hasMessageContaining("running");
      assertThat(scavengeAndSearch.call()).containsExactly("b");

      assertThat(admin.erase("billing", "b", true).dropped())
          .containsExactly("deadline reminder of process b");
      assertThat(scavengeAndSearch.call()).isEmpty();
      deliver(log, worker, new Ordered("a", false), new Ordered("b", false));
    }
    checkEnded(log);
  }

  private void checkEnded(EventLog log) throws Exception {
    WorkerAdmin admin = WorkerAdmin.processes(log);
    admin.reset("billing");
    try (var worker = worker(log, Duration.ofDays(2))) {
      deliver(log, worker, new Ordered("a", false));
      assertThat(worker.failure()).isEmpty();
    }
    assertThat(inputs).hasSize(3);
    assertThat(inQueries(log)).isEmpty();
    assertThat(admin.eraseEnded("billing", false).erased()).isZero();
  }

  private ProcessWorker<?, ?> worker(EventLog log, Duration later) {
    Decider<Input<Ordered>, Integer, Action> billing =
        Decider.of(
            0,
            (input, state) -> {
              inputs.add(input);
              return input instanceof Input.Happened<Ordered>(Ordered event)
                  ? List.of(
                      new Action.Remember(new Customer(event.order() + "@example.test")),
                      event.isLast()
                          ? new Action.End()
                          : new Action.Remind("reminder", Duration.ofDays(1)))
                  : List.of();
            },
            (state, action) -> state);
    return store(log)
        .worker(
            ProcessDefinition.of("billing", billing)
                .follows(Ordered.class, Ordered::order)
                .remembers(Customer.class),
            InstantSource.offset(InstantSource.system(), later));
  }

  private static EventStore store(EventLog log) {
    return EventStore.over(log, JsonEvents.of(Ordered.class));
  }

  private static void deliver(EventLog log, ProcessWorker<?, ?> worker, Ordered... events)
      throws Exception {
    store(log).append("orders", ExpectedRevision.ANY, List.of(events));
    Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
  }

  private static Set<String> inQueries(EventLog log) {
    Set<String> found = new TreeSet<>();
    log.read(Read.matching(EventQuery.ALL))
        .events()
        .forEach(each -> search(each.event().data(), found));
    return found;
  }

  private static Set<String> inFiles(Path directory) throws IOException {
    Set<String> found = new TreeSet<>();
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        try {
          if (Files.isDirectory(file)) {
            found.addAll(inFiles(file));
          } else {
            search(Files.readAllBytes(file), found);
          }
        } catch (NoSuchFileException e) {
          // The running store has renamed a temporary file.
        }
      }
    }
    return found;
  }

  private static Set<String> inRows(HikariDataSource pool) throws SQLException {
    Set<String> found = new TreeSet<>();
    try (var connection = pool.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("SELECT data || metadata FROM trimaran.events")) {
      while (rows.next()) {
        search(rows.getBytes(1), found);
      }
    }
    return found;
  }

  private static void search(byte[] bytes, Set<String> found) {
    String text = new String(bytes, ISO_8859_1);
    List.of("a", "b").stream()
        .filter(order -> text.contains(order + "@example.test"))
        .forEach(found::add);
  }
}
