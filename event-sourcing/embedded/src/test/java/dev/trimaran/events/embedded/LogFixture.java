package dev.trimaran.events.embedded;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.Deque;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/**
 * Opens empty logs and databases of one kind, and closes them in reverse order. All tests in a JVM
 * share one PostgreSQL server, so a test must not stop or reconfigure that server.
 */
public final class LogFixture implements AutoCloseable {
  /** Several nodes need seconds for their first election, for each new log. */
  private static final int REMOTE_NODES = Integer.getInteger("remote.nodes", 1);

  private static @Nullable PostgresServer server;

  private final LogKind kind;
  private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();

  public LogFixture(LogKind kind) {
    this.kind = kind;
  }

  /** Returns the shared server, which starts on first use and stops when the JVM exits. */
  public static synchronized PostgresServer postgres() throws IOException, InterruptedException {
    if (server == null) {
      var owner = new LogFixture(LogKind.POSTGRES);
      Runtime.getRuntime().addShutdownHook(new Thread(owner::close));
      server =
          owner.closing(PostgresServer.start(owner.newDirectory(), FreePorts.pick(), "fsync=off"));
    }
    return server;
  }

  /** Removes the deleted and truncated events of any log but a remote one. */
  public static void scavenge(EventLog log) throws InterruptedException {
    switch (log) {
      case MemoryEventLog memory -> memory.scavenge();
      case PostgresEventLog postgres -> postgres.scavenge();
      case EmbeddedEvents embedded -> embedded.scavenge();
      default -> throw new IllegalArgumentException("cannot scavenge " + log);
    }
  }

  public LogKind kind() {
    return kind;
  }

  public EventLog newLog() throws Exception {
    return open(InstantSource.system());
  }

  /** Returns a log whose events have the time of a test's clock. */
  public EventLog newLog(ManualClock clock) throws Exception {
    EventLog log = open(clock);
    return kind == LogKind.MEMORY || kind == LogKind.POSTGRES ? log : clock.stamping(log);
  }

  private EventLog open(InstantSource clock) throws Exception {
    return closing(
        switch (kind) {
          case MEMORY -> new MemoryEventLog(clock);
          case POSTGRES ->
              PostgresEventLog.builder(pool(postgres().url()))
                  .schema("log" + UUID.randomUUID().toString().replace('-', '_'))
                  .clock(clock)
                  .open();
          case EMBEDDED -> {
            Path directory = newDirectory();
            Path key = Files.writeString(directory.resolve("key"), "0f".repeat(32));
            yield EmbeddedEvents.start(directory.resolve("data"), key);
          }
          case REMOTE -> closing(EmbeddedCluster.start(newDirectory(), REMOTE_NODES)).connect();
        });
  }

  /** Returns a database for read models: a schema next to a PostgreSQL log, and otherwise H2. */
  public HikariDataSource newDatabase() throws Exception {
    return pool(
        kind == LogKind.POSTGRES
            ? postgres().newSchema()
            : "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  }

  /** Returns a pool that has not started yet, so its settings can still be changed. */
  public HikariDataSource pool(String url) {
    var pool = closing(new HikariDataSource());
    pool.setJdbcUrl(url);
    pool.setMinimumIdle(1);
    return pool;
  }

  /** Registers a resource, such as a worker, to be closed before the logs that it uses. */
  public <T extends AutoCloseable> T closing(T resource) {
    resources.push(resource);
    return resource;
  }

  private Path newDirectory() throws IOException {
    Path directory = Files.createTempDirectory("trimaran-log");
    resources.push(() -> {
      try (var files = Files.walk(directory)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    });
    return directory;
  }

  @Override
  public void close() {
    var failure = new IllegalStateException("a resource of the test failed to close");
    while (!resources.isEmpty()) {
      try {
        resources.pop().close();
      } catch (Exception e) {
        failure.addSuppressed(e);
      }
    }
    if (failure.getSuppressed().length > 0) {
      throw failure;
    }
  }
}
