package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.EventLogException;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Detects a thread that would wait for the lock of its own transaction. PostgreSQL cannot see that
 * deadlock. It could end the idle transaction instead, and then let the second write succeed alone.
 */
final class OwnTransactions {
  private static final String HOLDS_LOCK =
      """
      SELECT count(*) FROM pg_locks own JOIN pg_locks held USING (pid)
      WHERE own.transactionid = '%s' AND own.mode = 'ExclusiveLock'
        AND held.relation = '%s.event_log'::regclass AND held.mode = 'RowShareLock'
      """;

  private final Schema schema;

  /**
   * The ID of the last transaction in which the thread took the lock, until it is known to have
   * ended.
   */
  @SuppressWarnings("ThreadLocalUsage") // Each log has its own lock.
  private final ThreadLocal<@Nullable String> last = new ThreadLocal<>();

  OwnTransactions(Schema schema) {
    this.schema = schema;
  }

  void recordLock(String transaction) {
    last.set(transaction);
  }

  boolean mayHoldLock() {
    return last.get() != null;
  }

  void checkLockIsReleased(Connection other) throws SQLException {
    if (mayHoldLock()
        && !Connections.value(other, HOLDS_LOCK.formatted(last.get(), schema.quoted()))
            .equals("0")) {
      throw new EventLogException(
          EventLogException.Kind.UNAVAILABLE,
          "this thread's open transaction holds the event log's lock, so a separate write could only"
              + " wait for the lockTimeout; write in that transaction, or after its commit");
    }
    last.remove();
  }
}
