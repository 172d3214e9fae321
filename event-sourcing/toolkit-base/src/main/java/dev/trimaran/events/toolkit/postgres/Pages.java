package dev.trimaran.events.toolkit.postgres;

import static java.util.Objects.requireNonNull;

import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Reads pages through the functions {@code read_stream} and {@code read_matching}. */
final class Pages {

  /** A page ends with the event that reaches this size. */
  private static final int MAX_PAGE_BYTES = 4 << 20;

  private Pages() {}

  /**
   * Reads a page. A read in the application's transaction has no mark, because it sees uncommitted
   * events.
   */
  static Page read(Connection connection, Schema schema, Read read, @Nullable HighWaterMark mark)
      throws SQLException {
    boolean byRevision = read.selection() instanceof Selection.Stream;
    boolean forwards = read.direction() == Direction.FORWARDS;
    String sql =
        "SELECT e.position, revision, created, "
            + (byRevision || mark == null ? "id" : "coalesce(id, " + mark.lastId() + ")")
            + ", is_json, stream, type, "
            + "nullif(tags, '{}'), data, metadata FROM "
            + schema.quoted()
            + (byRevision ? ".read_stream" : ".read_matching")
            + "(?,?,?,?,"
            + MAX_PAGE_BYTES
            + ") e"
            + (mark == null ? "" : " WHERE " + mark.readGuard());
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      statement.setString(
          1,
          switch (read.selection()) {
            case Selection.Stream(String name) -> name;
            case Selection.Matching(EventQuery query) -> json(query);
          });
      statement.setLong(2, read.from());
      statement.setBoolean(3, forwards);
      statement.setInt(4, read.maxEvents());
      if (mark != null) {
        mark.bind(statement, 5);
      }
      try (ResultSet rows = statement.executeQuery()) {
        if (!rows.next()) {
          throw requireNonNull(mark).explain(connection);
        }
        var header = new Header(rows);
        List<RecordedEvent> events = new ArrayList<>();
        while (rows.next()) {
          events.add(event(rows));
        }
        return page(read, header, events, mark);
      }
    }
  }

  /** The first row that a read function returns; see reads.sql. */
  record Header(long last, long finalEvent, @Nullable UUID lastId) {
    Header(ResultSet row) throws SQLException {
      this(row.getLong(1), row.getLong(2), row.getObject(4, UUID.class));
    }
  }

  /** Builds a page from the rows of a read function, and advances the mark. */
  static Page page(
      Read read, Header header, List<RecordedEvent> events, @Nullable HighWaterMark mark) {
    boolean forwards = read.direction() == Direction.FORWARDS;
    long last = header.last;
    long reached = header.finalEvent;
    if (!events.isEmpty()) {
      boolean byRevision = read.selection() instanceof Selection.Stream;
      reached = byRevision ? events.getLast().revision() : events.getLast().position();
    }
    if (mark != null && header.lastId != null) {
      mark.observe(last, header.lastId);
    } else if (mark != null && !events.isEmpty()) {
      RecordedEvent newest = forwards ? events.getLast() : events.getFirst();
      mark.observe(newest.position(), newest.id());
    }
    return reached == header.finalEvent
        ? new Page(events, forwards ? Math.max(read.from(), last + 1) : -1, true, last)
        : new Page(events, forwards ? reached + 1 : reached - 1, false, last);
  }

  static RecordedEvent event(ResultSet row) throws SQLException {
    var tags = row.getArray(8);
    var event =
        new ProposedEvent(
            row.getObject(4, UUID.class),
            row.getString(7),
            row.getBoolean(5) ? ContentType.JSON : ContentType.BINARY,
            row.getBytes(9),
            row.getBytes(10),
            tags == null ? List.of() : List.of((String[]) tags.getArray()));
    return new RecordedEvent(
        row.getLong(1),
        row.getString(6),
        row.getLong(2),
        row.getObject(3, OffsetDateTime.class).toInstant(),
        event);
  }

  /** Encodes a query for {@code find_events}. */
  static String json(EventQuery query) {
    return query.items().isEmpty()
        ? "[[[],[]]]"
        : JsonMapper.shared()
            .writeValueAsString(
                query.items().stream().map(item -> List.of(item.types(), item.tags())).toList());
  }
}
