package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.FailureText;
import dev.trimaran.events.toolkit.worker.PersonalData;
import java.sql.SQLException;
import java.util.List;

/**
 * Redacts the error texts that were stored by an earlier release, or before subjects were in use.
 */
final class StoredFailures {
  private record Row(int generation, long key, Quarantined entry) {}

  private StoredFailures() {}

  /** Revises the rows of all generations, because an aborted rebuild may have left some. */
  static void revise(Database database, String projection, PersonalData personalData)
      throws SQLException {
    for (Row row : quarantine(database, projection)) {
      String stored = row.entry().error();
      String revised = revised(row.entry(), personalData);
      if (!revised.equals(stored)) {
        database.transaction(db ->
            Database.update(
                db,
                """
                UPDATE trimaran_quarantine SET failure = ?
                WHERE projection = ? AND generation = ? AND failed_position = ? AND failure = ?\
                """,
                revised,
                projection,
                row.generation(),
                row.key(),
                stored));
      }
    }
    reviseOutbox(database, projection);
  }

  private static List<Row> quarantine(Database database, String projection) throws SQLException {
    return database.read(db ->
        Database.query(
            db,
            """
            SELECT generation, failed_position, stream, revision, from_position, failure
            FROM trimaran_quarantine WHERE projection = ? AND failure <> ? ORDER BY from_position\
            """,
            row ->
                new Row(
                    row.getInt(1),
                    row.getLong(2),
                    new Quarantined(
                        Quarantine.decode(row.getString(3)),
                        row.getLong(4),
                        row.getLong(5),
                        row.getString(6))),
            projection,
            Quarantine.NOT_ATTEMPTED));
  }

  /** Keeps the header with which {@link Quarantine#describe} names the event. */
  private static String revised(Quarantined entry, PersonalData personalData) {
    String text = entry.error();
    int header = Quarantine.headerLength(entry);
    return text.substring(0, header)
        + personalData.revise(text.substring(header), entry.position());
  }

  /** The next attempt of each effect stores its failure again. */
  private static void reviseOutbox(Database database, String projection) throws SQLException {
    String where = " WHERE projection = ? AND failure <> '' AND failure NOT LIKE ?";
    String redacted = "%" + FailureText.REDACTED + "%";
    if (!database
        .read(db ->
            Database.query(
                db,
                "SELECT 1 FROM trimaran_outbox" + where + " LIMIT 1",
                row -> true,
                projection,
                redacted))
        .isEmpty()) {
      database.transaction(db ->
          Database.update(
              db,
              "UPDATE trimaran_outbox SET failure = ?" + where,
              FailureText.REDACTED,
              projection,
              redacted));
    }
  }
}
