package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import java.sql.SQLException;
import java.util.Objects;

/**
 * Classifies errors by their SQLSTATE. The states that start with TR come from the SQL functions.
 */
final class Failures {

  static final String WRONG_ISOLATION = "TR001";

  static final String ASYNCHRONOUS_COMMIT =
      "synchronous_commit is off, so a crash of PostgreSQL could lose acknowledged "
          + "events; set it to on for the server, database, role or connection";

  static final String MISSING_ROW =
      "the table event_log is empty, but appends lock its row; exclude the table "
          + "from cleanup scripts, and run INSERT INTO event_log (format) VALUES ("
          + Schema.FORMAT
          + ")";

  private Failures() {}

  static String state(SQLException e) {
    return Objects.requireNonNullElse(e.getSQLState(), "");
  }

  /** Returns the error's first line. The other lines may quote the data of events. */
  static String summary(SQLException e) {
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  /**
   * Returns whether the content of one append, rather than the server, may have caused the error.
   */
  static boolean isCausedByData(SQLException e) {
    return state(e).matches("(22|23|54)...|P0001");
  }

  /** Translates the error of a request that had no effect. */
  static EventLogException translate(SQLException e) {
    String message =
        switch (state(e)) {
          case WRONG_ISOLATION ->
              "cannot append in a REPEATABLE READ or SERIALIZABLE transaction, because its "
                  + "snapshot may miss events; use READ COMMITTED, or append outside the transaction: "
                  + OwnTransactions.OPT_OUT;
          case "TR002" -> ASYNCHRONOUS_COMMIT;
          case "TR003" ->
              "the event log is read-only (event_log.read_only), probably because it has "
                  + "been imported into a Trimaran store; connect to that store";
          case "TR004" ->
              "the event log has been migrated to another format; upgrade the Trimaran libraries";
          case HighWaterMark.LOST_EVENTS -> summary(e);
          case "P0002" -> MISSING_ROW;
          case LockTimeoutException.STATE ->
              "another transaction"
                  + (e instanceof LockTimeoutException ? " (" + e.getMessage() + ")" : "")
                  + " held the event log's lock for longer than the lock timeout (lockTimeout), so"
                  + " nothing was written; in a transaction, append last and commit promptly";
          case "25006" ->
              "cannot append on a read-only connection; connect to the primary, and turn "
                  + "off default_transaction_read_only and the read-only setting of the pool or "
                  + "transaction";
          case "42P05", "26000" ->
              "a pooler such as PgBouncer does not preserve prepared statements ("
                  + summary(e)
                  + "); add prepareThreshold=0 to the JDBC URL, or set max_prepared_statements in"
                  + " PgBouncer 1.21 or later";
          case "53100" ->
              "PostgreSQL's disk is full (" + summary(e) + "); free some space and retry";
          case "42501" ->
              "the database role cannot use the event log ("
                  + summary(e)
                  + "); grant USAGE on the log's schema, SELECT, INSERT, UPDATE and DELETE on"
                  + " its tables, and EXECUTE on its functions";
          default -> "a request to the PostgreSQL event log failed: " + summary(e);
        };
    return new EventLogException(kind(e), message, e);
  }

  private static Kind kind(SQLException e) {
    if (state(e).matches("28...|42501|TR003")) {
      return Kind.DENIED;
    }
    return isCausedByData(e) || state(e).matches("(TR|42|3D|3F|P0)...|25P02|26000")
        ? Kind.INVALID
        : Kind.UNAVAILABLE;
  }
}
