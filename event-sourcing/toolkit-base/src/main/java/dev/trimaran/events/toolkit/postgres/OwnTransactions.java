package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.EventLogException;
import java.lang.ref.WeakReference;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Detects a thread that would wait for the lock of its own transaction. PostgreSQL cannot see that
 * deadlock. It could end the idle transaction instead, and then let the second write succeed alone.
 */
final class OwnTransactions {
  /** The way out of a transaction, for error messages. */
  static final String OPT_OUT =
      "in Spring, call the store from a method with @Transactional(propagation = NOT_SUPPORTED)";

  private static final String HOLDS_LOCK =
      """
      SELECT count(*) FROM pg_locks own JOIN pg_locks held USING (pid)
      WHERE own.transactionid = '%s' AND own.mode = 'ExclusiveLock' AND pid <> pg_backend_pid()
        AND held.relation = '%s.event_log'::regclass AND held.mode = 'RowShareLock'
      """;

  private record Holder(String transaction, WeakReference<Connection> connection) {}

  private final Schema schema;

  /** The last transaction in which the thread took the lock, until it is known to have ended. */
  @SuppressWarnings("ThreadLocalUsage") // Each log has its own lock.
  private final ThreadLocal<@Nullable Holder> last = new ThreadLocal<>();

  OwnTransactions(Schema schema) {
    this.schema = schema;
  }

  void recordLock(String transaction, Connection connection) {
    last.set(new Holder(transaction, new WeakReference<>(connection)));
  }

  boolean mayHoldLock() {
    return last.get() != null;
  }

  /** Checks a write that commits on its own. */
  void checkLockIsReleased(Connection other) throws SQLException {
    if (stillHoldsLock(other)) {
      throw separateWrite();
    }
  }

  /** Checks a write in a transaction. That needs no query unless two transactions may be open. */
  @SuppressWarnings("ReferenceEquality") // A proxy can forward equals to its connection.
  void checkNoOtherHoldsLock(Connection current) throws SQLException {
    Holder holder = last.get();
    Connection previous = holder == null ? null : holder.connection.get();
    boolean isSameOrEnded = previous != null && (previous == current || previous.isClosed());
    if (!isSameOrEnded && holdsLock(current)) {
      throw separateWrite();
    }
  }

  /** Asks on one of the log's own connections, and discards a transaction that has ended. */
  boolean stillHoldsLock(Connection own) throws SQLException {
    boolean isHeld = holdsLock(own);
    if (!isHeld) {
      last.remove();
    }
    return isHeld;
  }

  private boolean holdsLock(Connection other) throws SQLException {
    Holder holder = last.get();
    return holder != null
        && !Connections.value(other, HOLDS_LOCK.formatted(holder.transaction, schema.quoted()))
            .equals("0");
  }

  private static EventLogException separateWrite() {
    return new EventLogException(
        EventLogException.Kind.UNAVAILABLE,
        "this thread's open transaction holds the event log's lock, so a separate write could only"
            + " wait for the lockTimeout; write in that transaction, before its first append, or"
            + " after its commit");
  }

  static EventLogException endlessWait() {
    return new EventLogException(
        EventLogException.Kind.UNAVAILABLE,
        "this thread's open transaction has appended, so no worker can see its events or write"
            + " until it commits; wait after the commit, or append outside the transaction: "
            + OPT_OUT);
  }
}
