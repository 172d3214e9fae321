package dev.trimaran.events.toolkit.worker.contention;

import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs fewer of a handler's calls at once when they time out in a HikariCP pool. The application's
 * code may borrow from a pool that no {@link PoolShare} covers, and the timeout is then the only
 * signal. This class is thread-safe.
 */
public final class CallThrottle {
  /**
   * The limit doubles after this time without a timeout, because the shortage may have had another
   * cause.
   */
  static final Duration RECOVERY = Duration.ofMinutes(1);

  private static final int MAX_CAUSES = 16;

  /** PostgreSQL's SQLSTATE for a limit on the connections of a server, a database or a role. */
  private static final String TOO_MANY_CONNECTIONS = "53300";

  /**
   * The core enforces the full concurrency. A gate would also count the calls that have timed out.
   */
  private static final int UNLIMITED = Integer.MAX_VALUE;

  private final int concurrency;
  private final LongSupplier clockMs;
  private final IntConsumer onLowered;
  private final Gate gate;

  /** Invariant: {@code 1 <= limit <= concurrency}. */
  private int limit;

  private long changedMs;

  /** Creates a throttle that passes each lower limit to {@code onLowered}. */
  public CallThrottle(int concurrency, LongSupplier clockMs, IntConsumer onLowered) {
    this.concurrency = concurrency;
    this.clockMs = clockMs;
    this.onLowered = onLowered;
    this.gate = new Gate(UNLIMITED, RECOVERY);
    this.limit = concurrency;
  }

  /**
   * Makes a call, and repeats it with half as many competitors after each timeout, until it has run
   * alone.
   */
  public <T> T run(Supplier<T> attempt, Function<T, @Nullable Throwable> failureOf) {
    ParallelCall call = ParallelCall.current();
    if (call == null) {
      return attempt.get();
    }
    int own = concurrency;
    while (true) {
      try (Permit _ = call.enter(gate)) {
        own = Math.min(own, currentLimit());
        T result = attempt.get();
        if (own == 1 || !isPoolTimeout(failureOf.apply(result))) {
          return result;
        }
        own /= 2;
        lowerTo(own);
      }
    }
  }

  private static boolean isPoolTimeout(@Nullable Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(CallThrottle::isExhaustion);
  }

  /**
   * Drivers use the same class for other errors. HikariCP's exception has a cause if the database
   * has refused a connection, which is an outage unless the database has reached its connection
   * limit.
   */
  private static boolean isExhaustion(Throwable thrown) {
    return thrown instanceof SQLTransientConnectionException timeout
        && (timeout.getCause() == null || TOO_MANY_CONNECTIONS.equals(timeout.getSQLState()))
        && Stream.of(thrown.getStackTrace())
            .limit(1)
            .anyMatch(frame -> frame.getClassName().startsWith("com.zaxxer.hikari."));
  }

  private synchronized int currentLimit() {
    if (limit < concurrency && clockMs.getAsLong() - changedMs >= RECOVERY.toMillis()) {
      setLimit(Math.min(concurrency, 2 * limit));
    }
    return limit;
  }

  private synchronized void lowerTo(int calls) {
    if (calls < limit) {
      setLimit(calls);
      onLowered.accept(calls);
    }
  }

  private void setLimit(int calls) {
    limit = calls;
    changedMs = clockMs.getAsLong();
    gate.resize(calls == concurrency ? UNLIMITED : calls);
  }
}
