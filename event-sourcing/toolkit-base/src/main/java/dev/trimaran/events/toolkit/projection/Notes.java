package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.status.HungCall;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Accesses the table {@code trimaran_notes}, in which operators leave requests for a projection's
 * owner, and the owner lists its hung calls.
 */
final class Notes {
  private static final String INSERT = "INSERT INTO trimaran_notes VALUES (?, ?, ?, ?, ?)";

  /** A request names the failed event's position, so executing it twice is harmless. */
  record Request(String stream, long position, boolean skip) {
    private String key() {
      return kind() + position;
    }

    private String kind() {
      return skip ? "skip" : "retry";
    }
  }

  private Notes() {}

  static List<Request> requests(Connection db, String projection) throws SQLException {
    return Database.query(
        db,
        """
        SELECT stream, event_position, kind FROM trimaran_notes
        WHERE projection = ? AND kind IN ('retry', 'skip') ORDER BY since_ms\
        """,
        row ->
            new Request(
                Quarantine.decode(row.getString(1)),
                row.getLong(2),
                row.getString(3).equals("skip")),
        projection);
  }

  /** Stores the requests that are not stored yet. */
  static void add(Connection db, String projection, List<Request> requests) throws SQLException {
    // The row lock keeps two operators from inserting the same request.
    ProjectionRegistry.lock(db, projection);
    Set<String> keys = new HashSet<>();
    requests(db, projection).forEach(stored -> keys.add(stored.key()));
    try (PreparedStatement insert = db.prepareStatement(INSERT)) {
      for (Request request : requests) {
        boolean isNew = keys.add(request.key());
        if (isNew) {
          Database.bind(
              insert,
              projection,
              request.kind(),
              request.position(),
              Quarantine.encode(request.stream()),
              System.currentTimeMillis());
          insert.addBatch();
        }
      }
      var _ = insert.executeBatch();
    }
  }

  static int remove(Connection db, String projection, Request request) throws SQLException {
    return Database.update(
        db,
        "DELETE FROM trimaran_notes WHERE projection = ? AND kind = ? AND event_position = ?",
        projection,
        request.kind(),
        request.position());
  }

  static List<HungCall> hung(Connection db, String projection) throws SQLException {
    return Database.query(
        db,
        "SELECT stream, event_position, since_ms FROM trimaran_notes"
            + " WHERE projection = ? AND kind = 'hung'",
        row ->
            new HungCall(
                Quarantine.decode(row.getString(1)),
                row.getLong(2),
                Instant.ofEpochMilli(row.getLong(3))),
        projection);
  }

  static void replaceHung(Connection db, String projection, List<HungCall> calls)
      throws SQLException {
    Database.update(
        db, "DELETE FROM trimaran_notes WHERE projection = ? AND kind = 'hung'", projection);
    for (HungCall call : calls) {
      Database.update(
          db,
          INSERT,
          projection,
          "hung",
          call.position(),
          Quarantine.encode(call.key()),
          call.since().toEpochMilli());
    }
  }

  /** Records that a reset has deleted the rows of the current tables, instead of dropping them. */
  static void markEmptied(Connection db, String projection) throws SQLException {
    Database.update(db, INSERT, projection, "emptied", 0, "", 0);
  }

  /** Removes that record, and returns whether it existed. */
  static boolean takeEmptied(Connection db, String projection) throws SQLException {
    return Database.update(
            db, "DELETE FROM trimaran_notes WHERE projection = ? AND kind = 'emptied'", projection)
        > 0;
  }

  /** Records that a generation has received an event after later events of other streams. */
  static void markLate(Connection db, Ownership owner) throws SQLException {
    String name = owner.projection();
    Database.update(db, "DELETE FROM trimaran_notes WHERE projection = ? AND kind = 'late'", name);
    Database.update(db, INSERT, name, "late", owner.generation(), "", 0);
  }

  static boolean isLate(Connection db, Ownership owner) throws SQLException {
    return !Database.query(
            db,
            "SELECT 1 FROM trimaran_notes WHERE projection = ? AND kind = 'late' AND event_position = ?",
            row -> true,
            owner.projection(),
            owner.generation())
        .isEmpty();
  }
}
