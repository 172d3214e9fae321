package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.Page;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the database has lost events, as after a restore or an asynchronous failover. New
 * events would then reuse positions that running subscribers have passed, so all later calls fail.
 */
final class HighWaterMark {

  private final AtomicLong highest = new AtomicLong(Page.NONE);
  private volatile @Nullable String loss;

  /** Returns the highest committed position so far, or throws if events have been lost. */
  long check() {
    String message = loss;
    if (message != null) {
      throw new EventLogException(Kind.INVALID, message);
    }
    return highest.get();
  }

  /** Records the end of the log that a request found, which must be at least {@code min}. */
  void observe(long last, long min) {
    if (last < min) {
      loss =
          "the PostgreSQL event log has lost events: it ended at position "
              + last
              + " instead of "
              + min
              + " or later; after a restore or failover, restart the application and rebuild "
              + "read models that are stored elsewhere";
    }
    highest.accumulateAndGet(last, Math::max);
  }
}
