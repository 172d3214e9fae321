package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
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
        createView(db, projection.name(), table, from, to);
        dialect.pointView(db, table, viewName(table));
      }
    }
  }

  /**
   * Creates the view that selects the rows of the current generation. A query must read the
   * registry row exactly once, because a query that was prepared before the swap has no snapshot of
   * the registry, and can see a commit that happens while it runs. If each generation had its own
   * condition, such a query would return the rows of both. The outer join prevents H2 from
   * reordering the tables and looking up the registry once per row.
   */
  static void createView(Connection db, String projection, String table, int from, int to)
      throws SQLException {
    String selected =
        columns(db, table + "_g" + to).stream()
            .map(column -> "t.\"" + column.name().replace("\"", "\"\"") + "\"")
            .collect(Collectors.joining(", "));
    Dialect.execute(
        db,
        String.format(
            Locale.ROOT,
            """
            CREATE VIEW %1$s AS SELECT %2$s FROM trimaran_projections p
            LEFT JOIN (SELECT %4$d AS trimaran_generation, g.* FROM %3$s_g%4$d g
              UNION ALL SELECT %5$d, g.* FROM %3$s_g%5$d g) t ON t.trimaran_generation = p.generation
            WHERE p.name = '%6$s' AND t.trimaran_generation IS NOT NULL
            """,
            viewName(table),
            selected,
            table,
            from,
            to,
            projection));
  }

  private record Column(String name, String type) {}

  private static List<Column> columns(Connection db, String table) throws SQLException {
    return Database.query(
        db,
        """
        SELECT column_name, data_type FROM information_schema.columns
        WHERE table_schema = CURRENT_SCHEMA AND UPPER(table_name) = UPPER(?)
        ORDER BY ordinal_position\
        """,
        row -> new Column(row.getString(1), row.getString(2)),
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
