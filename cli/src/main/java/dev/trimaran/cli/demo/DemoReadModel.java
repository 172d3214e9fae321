package dev.trimaran.cli.demo;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** Keeps the demo's read model in a SQLite file, and stops writing before the file is deleted. */
final class DemoReadModel implements AutoCloseable {

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final Semaphore stop = new Semaphore(0);
  private final Thread thread;

  DemoReadModel(EventLog log, Path directory) {
    // SQLite's driver unpacks its native library into this directory, and would leave it behind.
    System.setProperty("org.sqlite.tmpdir", directory.toString());
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("orders.db"));
    thread =
        Thread.ofPlatform().daemon().start(() -> run(Projector.of(log, JsonEvents.of(), database)));
  }

  /** The thread is never interrupted, because an interrupted close does not wait for the writer. */
  private void run(Projector projector) {
    while (stop.availablePermits() == 0) {
      try (RunningProjection _ = projector.async(SqlProjection.parse(DemoOrders.PROJECTION))) {
        stop.acquireUninterruptibly();
        return;
      } catch (RuntimeException _) {
        // The cluster is slow or unavailable, or the demo has closed the log to shut down.
        LockSupport.parkNanos(RETRY_PAUSE.toNanos());
      }
    }
  }

  @Override
  public void close() {
    stop.release();
    try {
      boolean _ = thread.join(STOP_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
