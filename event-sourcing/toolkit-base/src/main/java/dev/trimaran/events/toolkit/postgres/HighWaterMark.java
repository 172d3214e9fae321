package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.limits.RequestLimits;
import dev.trimaran.events.toolkit.log.AppendCondition;
import dev.trimaran.events.toolkit.log.Page;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the database has lost events, as after a restore or an asynchronous failover.
 *
 * <p>The mark is the position and ID of the latest event that this instance has seen. Every
 * statement runs only if the log still has that event. The position alone would not suffice,
 * because other instances can fill the log up again. After a loss, any decision in progress may
 * rest on the lost events, so all later calls fail.
 */
final class HighWaterMark {
  static final String LOST_EVENTS = "TR005";

  private record Seen(long position, UUID id) {}

  private final Schema schema;
  private final AtomicReference<Seen> latest =
      new AtomicReference<>(new Seen(Page.NONE, new UUID(0, 0)));
  private volatile boolean hasLostEvents;

  HighWaterMark(Schema schema) {
    this.schema = schema;
  }

  /** Records a committed event. */
  void observe(long position, UUID id) {
    latest.updateAndGet(seen -> position > seen.position ? new Seen(position, id) : seen);
  }

  /** Returns whether this instance has seen an event after a position. */
  boolean isBeyond(long position) {
    return !hasLostEvents && latest.get().position > position;
  }

  /** Returns a condition with the two parameters of {@link #bind}. */
  private String isIntact() {
    return schema.quoted() + ".has_event(?,?)";
  }

  String readGuard() {
    return "NOT pg_is_in_recovery() AND " + isIntact();
  }

  /** A standby or an old snapshot can lack the event too. The append itself rejects both. */
  String appendGuard() {
    return isIntact()
        + " OR pg_is_in_recovery() OR current_setting('transaction_isolation') NOT LIKE 'read %'";
  }

  /** Returns an expression for the ID of the log's last event. */
  String lastId() {
    return schema.quoted() + ".last_id()";
  }

  /** Sets a guard's parameters, or throws if events have been lost. */
  void bind(PreparedStatement statement, int first) throws SQLException {
    if (hasLostEvents) {
      throw loss();
    }
    Seen seen = latest.get();
    statement.setLong(first, seen.position);
    statement.setObject(first + 1, seen.id);
  }

  /** Returns why a guard has stopped a statement. */
  SQLException explain(Connection connection) throws SQLException {
    // In this order, because the server may have caught up and been promoted in the meantime.
    if (Connections.isStandby(connection)
        || lastPositionIf(connection, appendGuard()).isPresent()) {
      return new Connections.StandbyException();
    }
    hasLostEvents = true;
    return loss();
  }

  private SQLException loss() {
    return new SQLException(
        "the PostgreSQL event log has lost events, including the event at position "
            + latest.get().position
            + "; after a restore or failover, restart the application and rebuild read models that"
            + " are stored elsewhere",
        LOST_EVENTS);
  }

  long lastPosition(Connection connection) throws SQLException {
    OptionalLong last = lastPositionIf(connection, readGuard());
    if (last.isEmpty()) {
      throw explain(connection);
    }
    return last.getAsLong();
  }

  private OptionalLong lastPositionIf(Connection connection, String guard) throws SQLException {
    String sql =
        "SELECT (SELECT coalesce(max(e.position), -1) FROM "
            + schema.quoted()
            + ".events e) WHERE ";
    try (PreparedStatement statement = connection.prepareStatement(sql + guard)) {
      bind(statement, 1);
      try (ResultSet row = statement.executeQuery()) {
        return row.next() ? OptionalLong.of(row.getLong(1)) : OptionalLong.empty();
      }
    }
  }

  /** Returns whether a condition names a position that this instance has not seen. */
  boolean isAhead(@Nullable AppendCondition condition) {
    return condition != null
        && condition.after() != Long.MAX_VALUE
        && condition.after() > Math.max(latest.get().position, PostgresEventLog.FIRST_POSITION - 1);
  }

  /** Rejects a condition from another instance that has read beyond the end of this log. */
  void checkReached(Connection connection, @Nullable AppendCondition condition)
      throws SQLException {
    if (condition != null && isAhead(condition)) {
      RequestLimits.check(
          lastPosition(connection) >= condition.after(),
          "the append's condition has read up to position "
              + condition.after()
              + ", which the log does not have, so it may rest on lost events; read and decide again");
    }
  }
}
