package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.worker.FailureText;
import dev.trimaran.events.toolkit.worker.PersonalData;
import dev.trimaran.events.toolkit.worker.core.Settings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Accesses the table {@code trimaran_quarantine}, which lists the streams that are suspended
 * because one of their events failed. A row whose event the checkpoint has not passed is a
 * <em>stop</em>: all streams of its partition wait.
 */
final class Quarantine {

  /** The maximum length of a stored failure message, in characters. */
  static final int MAX_FAILURE_LENGTH = 1000;

  /**
   * The placeholder that is stored instead of a failure message when the stream's next event has
   * not been attempted yet. An operator sees it only if a retry of the stream was interrupted
   * before that event.
   */
  static final String NOT_ATTEMPTED = "waits for another retry";

  private Quarantine() {}

  /** The entry of an interrupted retry can also be at the checkpoint, but names no failed event. */
  static boolean isStop(Quarantined entry, long checkpoint) {
    return entry.position() >= checkpoint && !entry.error().equals(NOT_ATTEMPTED);
  }

  static List<Quarantined> list(Connection db, String projection, int generation)
      throws SQLException {
    return select(db, projection, generation, "");
  }

  /** Returns the entry of the latest failure, which is the stop if there is one, or null. */
  static @Nullable Quarantined latest(Connection db, Ownership owner) throws SQLException {
    List<Quarantined> found = select(db, owner.projection(), owner.generation(), " DESC LIMIT 1");
    return found.isEmpty() ? null : found.getFirst();
  }

  /** Returns the event at which a projection with one partition has stopped, or null. */
  static @Nullable Quarantined stop(Connection db, Ownership owner) throws SQLException {
    Quarantined latest = latest(db, owner);
    List<Long> positions = ProjectionRegistry.positions(db, owner.projection(), owner.generation());
    return latest != null && positions.size() == 1 && isStop(latest, positions.getFirst())
        ? latest
        : null;
  }

  private static List<Quarantined> select(
      Connection db, String projection, int generation, String order) throws SQLException {
    return Database.query(
        db,
        """
        SELECT stream, revision, from_position, failure FROM trimaran_quarantine
        WHERE projection = ? AND generation = ? ORDER BY failed_position\
        """
            + order,
        row ->
            new Quarantined(
                decode(row.getString(1)), row.getLong(2), row.getLong(3), row.getString(4)),
        projection,
        generation);
  }

  /**
   * Returns, for each quarantined stream, the position of its first event that has not been
   * applied.
   */
  static Map<String, Long> positions(Connection db, String projection, int generation)
      throws SQLException {
    return list(db, projection, generation).stream()
        .collect(Collectors.toMap(Quarantined::stream, Quarantined::position));
  }

  /** Returns the position of the oldest waiting event, or {@link Settings#NEVER}. */
  static long oldest(Connection db, Ownership owner) throws SQLException {
    return Database.query(
            db,
            "SELECT MIN(from_position) FROM trimaran_quarantine WHERE projection = ? AND generation = ?",
            row -> row.getObject(1) == null ? Settings.NEVER : row.getLong(1),
            owner.projection(),
            owner.generation())
        .getFirst();
  }

  static void add(Connection db, Ownership owner, Quarantined event) throws SQLException {
    Database.update(
        db,
        "INSERT INTO trimaran_quarantine VALUES (?, ?, ?, ?, ?, ?, ?)",
        owner.projection(),
        owner.generation(),
        event.position(),
        encode(event.stream()),
        event.revision(),
        event.position(),
        event.error());
  }

  /** Returns the primary key of each stream's row, which is the position of its first failure. */
  static Map<String, Long> keys(Connection db, Ownership owner) throws SQLException {
    return Database.query(
            db,
            "SELECT stream, failed_position FROM trimaran_quarantine WHERE projection = ? AND generation = ?",
            row -> Map.entry(decode(row.getString(1)), row.getLong(2)),
            owner.projection(),
            owner.generation())
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * Updates the row of a quarantined stream with its first unapplied event and the failure text.
   */
  static void update(Connection db, Ownership owner, long key, Quarantined event)
      throws SQLException {
    Database.update(
        db,
        """
        UPDATE trimaran_quarantine SET revision = ?, from_position = ?, failure = ?
        WHERE projection = ? AND generation = ? AND failed_position = ?\
        """,
        event.revision(),
        event.position(),
        event.error(),
        owner.projection(),
        owner.generation(),
        key);
  }

  static void remove(Connection db, Ownership owner, long key) throws SQLException {
    Database.update(
        db,
        "DELETE FROM trimaran_quarantine WHERE projection = ? AND generation = ? AND failed_position = ?",
        owner.projection(),
        owner.generation(),
        key);
  }

  /** An event that an operator has chosen to skip. Later rebuilds skip it too. */
  record Skipped(String stream, long revision) {}

  static List<Skipped> skipped(Connection db, String projection) throws SQLException {
    return Database.query(
        db,
        "SELECT stream, revision FROM trimaran_skipped WHERE projection = ?",
        row -> new Skipped(decode(row.getString(1)), row.getLong(2)),
        projection);
  }

  static void skip(Connection db, Ownership owner, Skipped event) throws SQLException {
    Database.update(
        db,
        "INSERT INTO trimaran_skipped VALUES (?, ?, ?)",
        owner.projection(),
        encode(event.stream()),
        event.revision());
  }

  /** Returns the row for a failed event. This method may read the log. */
  static Quarantined entry(RecordedEvent event, Throwable failure, PersonalData personalData) {
    return new Quarantined(
        event.stream(),
        event.revision(),
        event.position(),
        describe(event, personalData.describe(failure, MAX_FAILURE_LENGTH)));
  }

  /**
   * Describes an event and its failure. The text may quote personal data, so it must not be stored.
   */
  static String describe(RecordedEvent event, Throwable failure) {
    return describe(event, FailureText.of(failure, MAX_FAILURE_LENGTH));
  }

  private static String describe(RecordedEvent event, String failure) {
    return FailureText.storable(
        event.type() + location(event.revision(), event.stream()) + failure, MAX_FAILURE_LENGTH);
  }

  /** This text is a stored format; see the module's {@code FORMATS.md}. */
  private static String location(long revision, String stream) {
    return FailureText.storable(", event " + revision + " of " + stream + ": ", Integer.MAX_VALUE);
  }

  /** Returns the length of the header that names an entry's event, or 0 if it is incomplete. */
  static int headerLength(Quarantined entry) {
    String location = location(entry.revision(), entry.stream());
    int start = entry.error().indexOf(location);
    return start < 0 ? 0 : start + location.length();
  }

  /** Escapes NUL in a stream's name, because PostgreSQL cannot store it. U+FFFF is no character. */
  static String encode(String stream) {
    return stream.replace("\uFFFF", "\uFFFF1").replace("\0", "\uFFFF0");
  }

  static String decode(String stored) {
    return stored.replace("\uFFFF0", "\0").replace("\uFFFF1", "\uFFFF");
  }
}
