package dev.trimaran.cli.demo;

import dev.trimaran.base.file.Platform;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.RunningProjection;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.operations.demo.DemoOrders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** Maintains the demo's read model in a SQLite file. Close this object before deleting the file. */
final class DemoReadModel implements AutoCloseable {

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final Semaphore stop = new Semaphore(0);
  private final Thread thread;

  DemoReadModel(EventLog log, Path directory) {
    // SQLite's driver unpacks its native library into a temporary directory and does not delete it.
    // Point the driver at the demo's directory, which is deleted when the demo exits. Windows
    // could not delete the directory while the library is loaded.
    if (!Platform.isWindows()) {
      System.setProperty("org.sqlite.tmpdir", directory.toString());
    }
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("orders.db"));
    thread =
        Thread.ofPlatform().daemon().start(() -> run(Projector.of(log, JsonEvents.of(), database)));
  }

  /**
   * Runs the projection until {@link #close} is called. The thread is stopped with a semaphore
   * rather than an interrupt, because an interrupted thread would close the projection without
   * waiting for the database writer to finish.
   */
  private void run(Projector projector) {
    while (stop.availablePermits() == 0) {
      try (RunningProjection _ = projector.async(SqlProjection.parse(DemoOrders.PROJECTION))) {
        stop.acquireUninterruptibly();
        return;
      } catch (RuntimeException _) {
        // Either the cluster is slow or unavailable, or the demo is shutting down and has closed
        // the event log.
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
