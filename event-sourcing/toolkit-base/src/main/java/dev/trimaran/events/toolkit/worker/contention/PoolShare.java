package dev.trimaran.events.toolkit.worker.contention;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.WeakHashMap;
import javax.sql.DataSource;

/**
 * Limits the parallel calls of all workers to half of a connection pool. The other calls wait here
 * instead of in the pool, where they would time out and delay every other borrower. This class is
 * thread-safe.
 */
public final class PoolShare {
  private static final Duration VALIDITY = Duration.ofMinutes(1);

  /** The default size of HikariCP, which stands in for an unknown size. */
  private static final int ASSUMED_SIZE = 10;

  /**
   * JDBC cannot report a pool's size. These are the getters of HikariCP, DBCP, Tomcat JDBC and
   * c3p0.
   */
  private static final List<String> SIZE_GETTERS =
      List.of("getMaximumPoolSize", "getMaxTotal", "getMaxActive", "getMaxPoolSize");

  private static final Map<DataSource, PoolShare> OF_LOGS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final Gate gate;
  private final int spare;
  private volatile long usedNanos = System.nanoTime() - VALIDITY.toNanos();

  public PoolShare(DataSource pool) {
    int size = sizeOf(pool).orElse(ASSUMED_SIZE);
    int permits = Math.max(1, size / 2);
    gate = new Gate(permits, VALIDITY);
    spare = size - permits;
  }

  /** Returns the one share for the reads of all logs on a pool. */
  public static PoolShare ofLogs(DataSource pool) {
    return OF_LOGS.computeIfAbsent(pool, PoolShare::new);
  }

  /** Returns whether a data source is itself a pool of a known kind, rather than a wrapper. */
  public static boolean isPool(DataSource source) {
    return Arrays.stream(source.getClass().getMethods())
        .map(Method::getName)
        .anyMatch(SIZE_GETTERS::contains);
  }

  private static OptionalInt sizeOf(DataSource source) {
    Object pool = unwrap(source);
    for (String getter : SIZE_GETTERS) {
      try {
        if (pool.getClass().getMethod(getter).invoke(pool) instanceof Integer size && size > 0) {
          return OptionalInt.of(size);
        }
      } catch (ReflectiveOperationException e) {
        // The pool is of another kind.
      }
    }
    return OptionalInt.empty();
  }

  private static Object unwrap(DataSource source) {
    try {
      Class<?> hikari =
          Class.forName(
              "com.zaxxer.hikari.HikariDataSource", false, source.getClass().getClassLoader());
      return source.isWrapperFor(hikari) ? source.unwrap(hikari) : source;
    } catch (ClassNotFoundException | SQLException | RuntimeException e) {
      return source;
    }
  }

  /**
   * Waits until the current thread may borrow a connection. A call that already has a connection
   * does not wait, because all permits may belong to such calls.
   *
   * @return {@link Permit#NONE} if the connection does not count toward the share
   */
  public Permit acquire() {
    ParallelCall call = ParallelCall.current();
    if (call == null || call.hasConnection()) {
      return Permit.NONE;
    }
    usedNanos = System.nanoTime();
    return call.addConnection(call.enter(gate));
  }

  /** Lets the current thread borrow from any pool without waiting for a share. */
  public static Permit exempt() {
    ParallelCall call = ParallelCall.current();
    return call == null ? Permit.NONE : call.addConnection(Permit.NONE);
  }

  /** Returns how many of the pool's connections are outside the share. */
  public int spare() {
    return spare;
  }

  /** Returns whether a parallel call has asked for a connection within the given time. */
  public boolean wasUsedWithin(Duration time) {
    return System.nanoTime() - usedNanos < time.toNanos();
  }
}
