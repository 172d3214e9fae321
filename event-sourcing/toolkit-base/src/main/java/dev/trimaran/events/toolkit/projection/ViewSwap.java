package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Atomically switches readers from one set of a projection's tables (a <em>generation</em>) to
 * another. This class is needed for databases such as H2, where every DDL statement commits the
 * transaction, so several tables cannot be switched in one transaction.
 *
 * <p>Readers query a synonym, such as {@code balances}, that normally points to a table, such as
 * {@code balances_g1}. During the switch, the synonym points to a temporary view, {@code
 * balances_g0}. That view selects from whichever generation the {@link ProjectionRegistry} records
 * as current. Updating one registry row therefore switches all of these views together.
 *
 * <pre>
 *   balances -> balances_g1                    before the switch
 *   balances -> balances_g0 -> balances_g1     the temporary view is in place
 *   balances -> balances_g0 -> balances_g2     the registry row has been updated
 *   balances -> balances_g2                    after the switch
 * </pre>
 *
 * <p>If the switch is interrupted, readers still see one complete generation. The next process that
 * takes over the projection points the synonyms back at the tables.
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
   * Creates the temporary views and points the synonyms at them. At this point the registry still
   * records generation {@code from} as current. No view can be created for a table whose columns
   * differ between the two generations. Such a table is switched later, by {@link #end}.
   */
  static void begin(Connection db, Dialect dialect, Projection projection, int from, int to)
      throws SQLException {
    end(db, dialect, projection.name());
    // Drop old views first, because replacing one would break its readers.
    clear(db, projection.name());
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
    Ownership exposed = null;
    for (Ownership current = currentGeneration(db, projection);
        current != null && (exposed == null || current.generation() != exposed.generation());
        current = currentGeneration(db, projection)) {
      Tables.pointViews(db, dialect, projection, current.generation());
      exposed = current;
    }
  }

  /**
   * Drops the temporary views, which depend on the tables of two generations. A concurrent query
   * fails if it has already resolved a name to one of these views but has not started reading it.
   */
  static void clear(Connection db, String projection) throws SQLException {
    Ownership current = currentGeneration(db, projection);
    if (current != null) {
      for (String table : Tables.tableNames(db, projection, current.generation())) {
        Dialect.execute(db, "DROP VIEW IF EXISTS " + viewName(table));
      }
    }
  }

  private static @Nullable Ownership currentGeneration(Connection db, String projection)
      throws SQLException {
    Ownership stored = ProjectionRegistry.find(db, projection);
    return stored == null || stored.generation() == 0 ? null : stored;
  }
}
