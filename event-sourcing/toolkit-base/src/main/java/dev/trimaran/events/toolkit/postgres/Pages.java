package dev.trimaran.events.toolkit.postgres;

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
import tools.jackson.databind.json.JsonMapper;

/** Reads pages through the functions {@code read_stream} and {@code read_matching}. */
final class Pages {

  /** A page ends with the event that reaches this size. */
  private static final int MAX_PAGE_BYTES = 4 << 20;

  private Pages() {}

  static Page read(Connection connection, Schema schema, Read read) throws SQLException {
    boolean byRevision = read.selection() instanceof Selection.Stream;
    boolean forwards = read.direction() == Direction.FORWARDS;
    String sql =
        "SELECT e.position, revision, created, id, is_json, stream, type, "
            + "nullif(tags, '{}'), data, metadata FROM "
            + schema.quoted()
            + (byRevision ? ".read_stream" : ".read_matching")
            + "(?,?,?,?,"
            + MAX_PAGE_BYTES
            + ") e";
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
      try (ResultSet rows = statement.executeQuery()) {
        rows.next();
        long last = rows.getLong(1);
        long finalEvent = rows.getLong(2);
        long reached = finalEvent;
        List<RecordedEvent> events = new ArrayList<>();
        while (rows.next()) {
          RecordedEvent event = event(rows);
          events.add(event);
          reached = byRevision ? event.revision() : event.position();
        }
        return reached == finalEvent
            ? new Page(events, forwards ? Math.max(read.from(), last + 1) : -1, true, last)
            : new Page(events, forwards ? reached + 1 : reached - 1, false, last);
      }
    }
  }

  private static RecordedEvent event(ResultSet row) throws SQLException {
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

  static long lastPosition(Connection connection, Schema schema) throws SQLException {
    return Long.parseLong(
        Connections.value(
            connection,
            "SELECT coalesce(max(e.position), -1) FROM " + schema.quoted() + ".events e"));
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
