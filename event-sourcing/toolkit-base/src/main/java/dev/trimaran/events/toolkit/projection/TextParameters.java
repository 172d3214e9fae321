package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides how one statement of an SQL projection binds strings in PostgreSQL. As {@code varchar}, a
 * string does not fit a {@code TIMESTAMPTZ} or {@code UUID} column. Without a type, it does not fit
 * a function such as {@code concat}. So the strings have no type only if the statement is invalid
 * otherwise.
 */
final class TextParameters {
  /** Whether strings have no type, by the classes of the values. */
  private final Map<List<Class<?>>, Boolean> decisions = new ConcurrentHashMap<>();

  /** Binds the strings again if necessary. The statement already has all values. */
  void adjust(Connection db, PreparedStatement statement, @Nullable Object[] values)
      throws SQLException {
    List<Class<?>> classes = new ArrayList<>(values.length);
    for (Object value : values) {
      classes.add(value == null ? Void.class : value.getClass());
    }
    Boolean isUntyped = decisions.get(classes);
    if (isUntyped == null) {
      isUntyped =
          classes.contains(String.class) && !inlinesValues(db) && hasTypeError(db, statement);
      decisions.put(classes, isUntyped);
    }
    for (int i = 0; isUntyped && i < values.length; i++) {
      if (values[i] instanceof String text) {
        statement.setObject(i + 1, text, java.sql.Types.OTHER);
      }
    }
  }

  /**
   * With {@code preferQueryMode=simple}, the driver writes strings into the SQL text, without a
   * type. It would also execute a statement instead of describing it.
   */
  private static boolean inlinesValues(Connection db) throws SQLException {
    String query = "SELECT strpos(current_query(), ?) > 0";
    return Database.query(db, query, row -> row.getBoolean(1), "inlined").getFirst();
  }

  private static boolean hasTypeError(Connection db, PreparedStatement statement)
      throws SQLException {
    Savepoint savepoint = db.setSavepoint();
    try {
      statement.getParameterMetaData();
      db.releaseSavepoint(savepoint);
      return false;
    } catch (SQLException e) {
      // These are datatype_mismatch and undefined_function.
      if (!"42804".equals(e.getSQLState()) && !"42883".equals(e.getSQLState())) {
        throw e;
      }
      db.rollback(savepoint);
      return true;
    }
  }
}
