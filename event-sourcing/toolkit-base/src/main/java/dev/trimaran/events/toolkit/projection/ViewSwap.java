package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Atomically switches readers from one set of a projection's tables (a <em>generation</em>) to
 * another. This class is needed for databases such as H2, where every DDL statement commits the
 * transaction. The {@link ProjectionRegistry} records which generation is current.
 *
 * <pre>
 *   balances -> balances_g1                    normal state: a synonym for the table
 *   balances -> balances_g0 -> balances_g1     a view selects the generation named in the registry
 *   balances -> balances_g0 -> balances_g2     one registry row is updated, in one commit
 *   balances -> balances_g2                    normal state again
 * </pre>
 *
 * <p>If the swap is interrupted, readers still see one complete generation. The next process that
 * takes over the projection restores the synonyms.
 */
final class ViewSwap {

  private ViewSwap() {}

  /**
   * Returns the name of the view that selects the current generation. The suffix {@code _g0} cannot
   * clash with a table, because generations are numbered from 1.
   */
  static String viewName(String table) {
    return table + "_g0";
  }

  /**
   * Routes readers through views that select whichever generation the registry names. At this point
   * the registry still names generation {@code from}. A table whose columns have changed cannot
   * have such a view, so {@link #end} switches it instead.
   */
  static void begin(Connection db, Dialect dialect, Projection projection, int from, int to)
      throws SQLException {
    end(db, dialect, projection.name());
    clear(db, projection.name()); // a view must not be replaced while it is read
    for (String table : projection.tables()) {
      if (columns(db, table + "_g" + from).equals(columns(db, table + "_g" + to))) {
        Dialect.execute(
            db,
            "CREATE VIEW %s AS %s UNION ALL %s"
                .formatted(
                    viewName(table), rows(projection, table, from), rows(projection, table, to)));
        dialect.pointView(db, table, viewName(table));
      }
    }
  }

  private static String rows(Projection projection, String table, int generation) {
    return String.format(
        Locale.ROOT,
        "SELECT t.* FROM trimaran_projections p JOIN %s_g%d t ON p.generation = %d WHERE p.name ="
            + " '%s'",
        table,
        generation,
        generation,
        projection.name());
  }

  private static List<String> columns(Connection db, String table) throws SQLException {
    return Database.query(
        db,
        """
        SELECT column_name, data_type FROM information_schema.columns
        WHERE table_schema = CURRENT_SCHEMA AND UPPER(table_name) = UPPER(?)
        ORDER BY ordinal_position\
        """,
        row -> row.getString(1) + " " + row.getString(2),
        table);
  }

  /**
   * Points the synonyms directly at the current generation. Repeats if the generation changes
   * concurrently.
   */
  static void end(Connection db, Dialect dialect, String projection) throws SQLException {
    Ownership shown = null;
    for (Ownership current = inUse(db, projection);
        current != null && (shown == null || current.generation() != shown.generation());
        current = inUse(db, projection)) {
      Tables.pointViews(db, dialect, projection, current.generation());
      shown = current;
    }
  }

  /**
   * Drops the temporary views, which depend on the tables of two generations. A reader fails if it
   * has resolved a view's name but has not started reading yet.
   */
  static void clear(Connection db, String projection) throws SQLException {
    Ownership current = inUse(db, projection);
    if (current != null) {
      for (String table : Tables.of(db, projection, current.generation())) {
        Dialect.execute(db, "DROP VIEW IF EXISTS " + viewName(table));
      }
    }
  }

  private static @Nullable Ownership inUse(Connection db, String projection) throws SQLException {
    Ownership stored = ProjectionRegistry.find(db, projection);
    return stored == null || stored.generation() == 0 ? null : stored;
  }
}
