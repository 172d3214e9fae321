package dev.trimaran.operations.importer.events;

import com.google.protobuf.ByteString;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.client.log.ContentType;
import dev.trimaran.events.client.log.ProposedEvent;
import dev.trimaran.events.client.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.operations.importer.job.ImportJob;
import dev.trimaran.operations.importer.model.PostgresSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Reads the tables of an event log in PostgreSQL, including the hidden events and the stream
 * metadata that {@code EventLog} does not return in log order. It needs only SELECT permission.
 */
final class PostgresLog implements AutoCloseable {

  private static final int FORMAT = 1;
  private static final String UNDEFINED_TABLE = "42P01";

  private static final String HEAD =
      """
      SELECT (SELECT max(position) FROM %1$s.events), read_only, pg_is_in_recovery(),
             pg_postmaster_start_time() || '/' || tableoid, format
      FROM %1$s.event_log\
      """;

  private static final String PAGE =
      """
      SELECT *, ? AND revision - 1 > (SELECT e.revision FROM %1$s.events e
          WHERE e.stream = sized.stream AND e.revision < sized.revision
          ORDER BY e.revision DESC LIMIT 1) AS follows_hole
      FROM (
        SELECT *, sum(bytes) OVER (ORDER BY position) - bytes AS preceding_bytes FROM (
          SELECT *, octet_length(data) + octet_length(metadata) AS bytes
          FROM %1$s.events WHERE position >= ? ORDER BY position LIMIT ?) candidates) sized
      WHERE preceding_bytes < ? ORDER BY position\
      """;

  private static final String OPEN_APPENDS =
      """
      SELECT count(*) FROM pg_locks
      WHERE relation = (SELECT tableoid FROM %1$s.event_log) AND mode = 'RowShareLock'
        AND database = (SELECT oid FROM pg_database WHERE datname = current_database())\
      """;

  private static final String SUBJECTS =
      """
      SELECT (SELECT min(tag) FROM %1$s.event_tags WHERE tag > chr(1) || '$subject:') < chr(1) || '$subject;'
        OR EXISTS (SELECT FROM %1$s.events WHERE type = '$SubjectForgotten')\
      """;

  private final PostgresSource source;
  private final ImportJob job;
  private final String schema;
  private @Nullable Connection connection;

  /** Whether a statement has succeeded. Until then, a failure is reported without retries. */
  private boolean hasConnected;

  /**
   * The state of the log.
   *
   * @param end the position of the next event; no event will ever be added below it
   * @param isReadOnly whether the log rejects writes
   * @param incarnation changes with a restart, a failover or a restore, which may have lost events
   */
  record Head(long end, boolean isReadOnly, String incarnation) {}

  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  PostgresLog(PostgresSource source, ImportJob job) {
    this.source = source;
    this.job = job;
    this.schema = quotedSchema(source);
  }

  static String quotedSchema(PostgresSource source) {
    return '"'
        + source.schema().orElse(PostgresEventLog.DEFAULT_SCHEMA).replace("\"", "\"\"")
        + '"';
  }

  /** Returns the statement that waits for running appends and makes the log reject writes. */
  String cutoverSql() {
    return "UPDATE " + schema + ".event_log SET read_only = true";
  }

  Head head() {
    return query(HEAD, this::head).stream().findFirst().orElseThrow(this::noLog);
  }

  private Head head(ResultSet row) throws SQLException {
    if (row.getInt("format") != FORMAT) {
      throw TrimaranException.wrongState(
          "UNSUPPORTED",
          "the event log at %s has format %s, but this release reads only format %s"
              .formatted(source, row.getInt("format"), FORMAT),
          "import with the release of Trimaran that the application uses");
    }
    if (row.getBoolean(3)) {
      throw TrimaranException.wrongState(
          "STANDBY",
          "PostgreSQL at " + source + " is a standby, which may not have the latest events",
          "import from the primary");
    }
    long end = Math.max(PostgresEventLog.FIRST_POSITION, row.getLong(1) + 1);
    return new Head(end, row.getBoolean(2), row.getString(4));
  }

  /** Returns whether any event has, or has had, a data subject. */
  boolean hasSubjects() {
    return query(SUBJECTS, row -> row.getBoolean(1)).getFirst();
  }

  /** Returns the position at which the latest scavenge is recorded, or 0. */
  long lastScavenge() {
    return query(
            "SELECT max(position + 0) FROM %1$s.events WHERE type = '$Scavenged'",
            row -> row.getLong(1))
        .getFirst();
  }

  /** Returns whether a transaction is appending, or has appended without committing yet. */
  boolean hasOpenAppend() {
    return query(OPEN_APPENDS, row -> row.getLong(1) > 0).getFirst();
  }

  /**
   * Reads the page that starts at a position.
   *
   * @param checksRevisions whether to fail if a row is missing from the middle of a stream
   */
  PositionPage read(long from, boolean checksRevisions) {
    return PositionPage.of(
        query(
            PAGE,
            PostgresLog::event,
            checksRevisions,
            from,
            StoreClient.PAGE_EVENTS,
            PageRead.PAGE_BYTES),
        Long.MAX_VALUE);
  }

  /** Returns the number of events that {@code $maxCount} has removed from the start of a stream. */
  long removedFrom(String stream) {
    String sql = "SELECT coalesce(min(revision), 0) FROM %1$s.events WHERE stream = ?";
    return query(sql, row -> row.getLong(1), stream).getFirst();
  }

  private static RecordedEvent event(ResultSet row) throws SQLException {
    if (row.getBoolean("follows_hole")) {
      throw TrimaranException.wrongState(
          "MISSING_EVENT",
          "event %s@%s has been deleted from the source, so the target would hide earlier revisions"
              .formatted(row.getLong("revision") - 1, row.getString("stream")),
          "restore the row, and import into an empty event store");
    }
    return RecordedEvent.newBuilder()
        .setPosition(row.getLong("position"))
        .setStream(row.getString("stream"))
        .setRevision(row.getLong("revision"))
        .setCreated(row.getObject("created", OffsetDateTime.class).toInstant().toEpochMilli())
        .setEvent(
            ProposedEvent.newBuilder()
                .setId(LogEvent.bytes(row.getObject("id", UUID.class)))
                .setType(row.getString("type"))
                .setContentType(row.getBoolean("is_json") ? ContentType.JSON : ContentType.BINARY)
                .setData(ByteString.copyFrom(row.getBytes("data")))
                .setMetadata(ByteString.copyFrom(row.getBytes("metadata")))
                .addAllTags(List.of((String[]) row.getArray("tags").getArray())))
        .build();
  }

  private <T> List<T> query(String template, RowReader<T> reader, Object... parameters) {
    String sql = template.formatted(schema);
    return hasConnected
        ? job.retrying(() -> attempt(sql, reader, parameters))
        : attempt(sql, reader, parameters);
  }

  private <T> List<T> attempt(String sql, RowReader<T> reader, Object... parameters) {
    try (PreparedStatement statement = connection().prepareStatement(sql)) {
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      List<T> values = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          values.add(reader.read(rows));
        }
      }
      hasConnected = true;
      return values;
    } catch (SQLException e) {
      close();
      throw UNDEFINED_TABLE.equals(e.getSQLState()) ? noLog() : source.explain(e);
    }
  }

  private Connection connection() throws SQLException {
    if (connection == null) {
      connection = source.connect();
    }
    return connection;
  }

  private TrimaranException noLog() {
    return TrimaranException.wrongState(
        "NO_EVENT_LOG",
        "the schema " + schema + " at " + source + " contains no event log",
        "check the database in the URL, or select another schema with ?schema=NAME");
  }

  @Override
  public void close() {
    try {
      if (connection != null) {
        connection.close();
      }
    } catch (SQLException _) {
      // The connection has only read.
    } finally {
      connection = null;
    }
  }
}
