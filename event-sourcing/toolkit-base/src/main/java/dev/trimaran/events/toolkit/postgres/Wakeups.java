package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.EventLogException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Wakes subscribers after a commit of this log, after a notification, or at the poll interval.
 * Notifications are only hints: the subscriber then asks the database.
 *
 * <p>A thread listens while there are subscribers. It occupies a connection, which a small pool
 * cannot spare, so it stops for a while if any call, such as a poll, has to wait for a connection.
 */
final class Wakeups {

  private static final System.Logger LOG = System.getLogger(PostgresEventLog.class.getName());
  private static final int RECEIVE_MS = 50;
  private static final Duration MAX_CONNECTION_WAIT = Duration.ofMillis(150);
  private static final Duration MAX_IDLE = Duration.ofSeconds(1);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** How long to listen on one connection, which may fail silently, or to rely on polling. */
  private static final Duration PERIOD = Duration.ofSeconds(30);

  private final Connections connections;
  private final Schema schema;
  private final Duration pollInterval;
  private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
  private final AtomicInteger appends = new AtomicInteger();
  private final AtomicBoolean isNotified = new AtomicBoolean();
  private volatile long lastWaitNanos = System.nanoTime();
  private volatile long listenAfterNanos = System.nanoTime();
  private @Nullable Thread listener;

  private static final class Waiter {
    final long position;
    final Semaphore signal = new Semaphore(0);
    volatile boolean passed;

    Waiter(long position) {
      this.position = position;
    }
  }

  Wakeups(Connections connections, Schema schema, Duration pollInterval) {
    this.connections = connections;
    this.schema = schema;
    this.pollInterval = pollInterval;
  }

  boolean awaitBeyond(long position, Duration timeout, BooleanSupplier hasEvent)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    var waiter = new Waiter(position);
    // Register before the first poll, so that no commit falls between the two.
    waiters.add(waiter);
    try {
      checkInterrupt();
      while (!waiter.passed && !hasEvent.getAsBoolean()) {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
          return false;
        }
        startListener();
        if (waiter.signal.tryAcquire(
            Math.min(remaining, pollInterval.toNanos()), TimeUnit.NANOSECONDS)) {
          waiter.signal.drainPermits();
        }
      }
      return true;
    } catch (EventLogException e) {
      checkInterrupt();
      throw e;
    } finally {
      lastWaitNanos = System.nanoTime();
      waiters.remove(waiter);
    }
  }

  private static void checkInterrupt() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted while waiting for events");
    }
  }

  /**
   * Holds notifications back until {@link #endAppend}. The append's own notification can overtake
   * its result, and would make the subscribers ask the database for what this log is about to know.
   */
  void beginAppend() {
    appends.incrementAndGet();
  }

  void endAppend() {
    appends.decrementAndGet();
    passNotification();
  }

  private void passNotification() {
    if (isNotified.getAndSet(false)) {
      wakeAll();
    }
  }

  void committed(long position) {
    for (Waiter waiter : waiters) {
      if (position > waiter.position) {
        waiter.passed = true;
        waiter.signal.release();
      }
    }
  }

  private void wakeAll() {
    waiters.forEach(waiter -> waiter.signal.release());
  }

  private synchronized void startListener() {
    if (listener == null && System.nanoTime() - listenAfterNanos >= 0) {
      listener = Thread.ofPlatform().daemon().name("trimaran-postgres-listener").start(this::run);
    }
  }

  private void run() {
    Duration pause = RETRY_PAUSE;
    try {
      pause = connections.use(this::listen);
    } catch (SQLException e) {
      LOG.log(System.Logger.Level.DEBUG, "polling for events because LISTEN failed", e);
    } finally {
      synchronized (this) {
        listenAfterNanos = System.nanoTime() + pause.toNanos();
        listener = null;
      }
      wakeAll();
    }
  }

  /** Listens, and returns how long to wait before listening again. */
  private Duration listen(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      // JDBC has no notifications, and the toolkit does not depend on the driver.
      ClassLoader loader = connection.unwrap(Connection.class).getClass().getClassLoader();
      Class<?> api = Class.forName("org.postgresql.PGConnection", false, loader);
      Object driver = connection.unwrap(api);
      // A pooler reports a process ID of its own. It would send our notifications to other clients.
      String process = String.valueOf(api.getMethod("getBackendPID").invoke(driver));
      if (!process.equals(Connections.value(connection, "SELECT pg_backend_pid()"))) {
        return PERIOD;
      }
      statement.execute("LISTEN " + schema.quoted());
      try {
        wakeAll();
        return receive(driver, api.getMethod("getNotifications", int.class));
      } finally {
        statement.execute("UNLISTEN " + schema.quoted());
        api.getMethod("getNotifications").invoke(driver);
      }
    } catch (ReflectiveOperationException e) {
      throw new SQLException("cannot receive notifications through the JDBC driver", e);
    }
  }

  private Duration receive(Object driver, Method getNotifications)
      throws ReflectiveOperationException {
    long start = System.nanoTime();
    while (!connections.isClosed()
        && System.nanoTime() - start < PERIOD.toNanos()
        && (!waiters.isEmpty() || System.nanoTime() - lastWaitNanos < MAX_IDLE.toNanos())) {
      if (connections.isStarved(MAX_CONNECTION_WAIT)) {
        return PERIOD;
      }
      if (getNotifications.invoke(driver, RECEIVE_MS) instanceof Object[] received
          && received.length > 0) {
        isNotified.set(true);
        if (appends.get() == 0) {
          passNotification();
        }
      }
    }
    return Duration.ZERO;
  }

  /** Waits briefly for the listener to return its connection, because the pool may close next. */
  void close() {
    wakeAll();
    Thread running;
    synchronized (this) {
      running = listener;
    }
    try {
      if (running != null) {
        running.join(MAX_IDLE);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
