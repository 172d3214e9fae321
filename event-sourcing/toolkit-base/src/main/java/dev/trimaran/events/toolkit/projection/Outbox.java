package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.FailureText;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Delivers the effects (side effects requested by projection handlers) that are stored in the table
 * {@code trimaran_outbox}. Any number of processes can deliver concurrently, because each process
 * claims an effect for a limited time before delivering it. If a process crashes, its claims expire
 * and the effects are redelivered. A redelivered effect has the same {@link Effect#key}, so the
 * receiver can detect the duplicate.
 */
final class Outbox {

  /** How long a receiver may take before another process redelivers the effect. */
  private static final Duration CLAIM_DURATION = Duration.ofMinutes(1);

  private static final Backoff RETRY_BACKOFF =
      new Backoff(Duration.ofMillis(200), Duration.ofMinutes(5), Integer.MAX_VALUE);

  /** No delay is this long. An effect with a longer one is due, because the clock was set back. */
  private static final Duration MAX_DELAY = RETRY_BACKOFF.longest().plusMinutes(1);

  /**
   * Selects the effects that are due for delivery, in order. Two kinds of effect are excluded:
   * effects produced by a rebuild that has not finished, and effects that must wait because an
   * earlier effect of the same stream is not due yet.
   */
  private static final String SELECT_DUE_EFFECTS =
      """
      SELECT o.generation, o.event_position, o.ordinal, o.stream, o.topic, o.payload,
        o.attempts, o.due_ms
      FROM trimaran_outbox o JOIN trimaran_projections p ON p.name = o.projection
      WHERE o.projection = ? AND o.due_ms NOT BETWEEN ? AND ? AND o.generation <= p.generation
      AND NOT EXISTS (
        SELECT 1 FROM trimaran_outbox e
        WHERE e.projection = o.projection AND e.stream = o.stream AND e.due_ms BETWEEN ? AND ?
          AND e.event_position <= o.event_position AND e.generation <= p.generation)
      ORDER BY o.event_position, o.ordinal LIMIT 500\
      """;

  private static final String WHERE_KEY =
      " WHERE projection = ? AND generation = ? AND event_position = ? AND ordinal = ?";

  private final Database database;
  private final InstantSource clock;
  private final String projection;

  /**
   * Whether the receiver was interrupted. The thread's interrupt flag is restored only after the
   * connection is closed, because H2 closes its database file if an interrupted thread uses it.
   */
  private boolean interrupted;

  Outbox(Database database, InstantSource clock, String projection) {
    this.database = database;
    this.clock = clock;
    this.projection = projection;
  }

  private record Row(int generation, long position, int ordinal, long due, Effect effect) {}

  /** Delivers all due effects, and returns how many succeeded. */
  int deliver(Effect.Receiver receiver) throws SQLException {
    int delivered = 0;
    int before;
    try (Connection db = database.open()) {
      do {
        before = delivered;
        Set<String> blockedStreams = new HashSet<>();
        for (Row row : due(db)) {
          if (interrupted || blockedStreams.contains(row.effect().stream())) {
            continue;
          }
          if (claim(db, row) && deliver(db, row, receiver)) {
            delivered++;
          } else {
            blockedStreams.add(row.effect().stream());
          }
        }
      } while (delivered > before && !interrupted);
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return delivered;
  }

  /** Claims an effect. Returns false if another process claimed it first. */
  private boolean claim(Connection db, Row row) throws SQLException {
    String set = "UPDATE trimaran_outbox SET attempts = attempts + 1, due_ms = ?" + WHERE_KEY;
    return updateRow(
        db, set + " AND due_ms = " + row.due(), row, clock.millis() + CLAIM_DURATION.toMillis());
  }

  private boolean deliver(Connection db, Row row, Effect.Receiver receiver) throws SQLException {
    try {
      receiver.deliver(row.effect());
      interrupted = Thread.interrupted();
    } catch (Exception | Error e) { // record any failure and retry later
      interrupted = Thread.interrupted() || e instanceof InterruptedException;
      long due = clock.millis() + RETRY_BACKOFF.pause(row.effect().attempt()).toMillis();
      // Effects are delivered without the event log, so any message may quote personal data.
      String failure = FailureText.redacted(e, Quarantine.MAX_FAILURE_LENGTH);
      ProjectionReporter.undelivered(row.effect(), e);
      updateRow(
          db, "UPDATE trimaran_outbox SET due_ms = ?, failure = ?" + WHERE_KEY, row, due, failure);
      return false;
    }
    return updateRow(db, "DELETE FROM trimaran_outbox" + WHERE_KEY, row);
  }

  private boolean updateRow(Connection db, String sql, Row row, Object... first)
      throws SQLException {
    List<Object> values = new ArrayList<>(List.of(first));
    values.addAll(List.of(projection, row.generation(), row.position(), row.ordinal()));
    boolean changed = Database.update(db, sql, values.toArray()) == 1;
    db.commit();
    return changed;
  }

  private List<Row> due(Connection db) throws SQLException {
    long from = clock.millis() + 1;
    long to = from + MAX_DELAY.toMillis();
    List<Row> rows =
        Database.query(db, SELECT_DUE_EFFECTS, this::row, projection, from, to, from, to);
    db.commit();
    return rows;
  }

  private Row row(ResultSet row) throws SQLException {
    // Use the event's position rather than its id, because events in different streams can have the
    // same id.
    String key = String.format(Locale.ROOT, "%s/%d/%d", projection, row.getLong(2), row.getInt(3));
    var effect =
        new Effect(key, row.getString(5), row.getString(6), row.getString(4), row.getInt(7) + 1);
    return new Row(row.getInt(1), row.getLong(2), row.getInt(3), row.getLong(8), effect);
  }
}
