package dev.trimaran.events.toolkit.projection;

import static dev.trimaran.events.toolkit.projection.Database.query;
import static dev.trimaran.events.toolkit.projection.Database.update;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Creates and drops the tables of a read model and the views through which readers query them. Each
 * rebuild creates a new set of tables, called a <em>generation</em>. For example, the view {@code
 * balances} may point to the table {@code balances_g2}. The table names are recorded in {@code
 * trimaran_tables}, because the projection's definition may have changed by the time the tables are
 * dropped.
 */
final class Tables {

  /**
   * How long switching the views to a new generation may block readers in PostgreSQL before the
   * attempt is abandoned.
   */
  private static final Duration SWAP_LOCK_TIMEOUT = Duration.ofMillis(200);

  private static final Pattern NAMED_OBJECT =
      SqlText.pattern("\\b(?:CONSTRAINT|SEQUENCE|TRIGGER)\\s+\\w++(?!\\{)");

  private Tables() {}

  /** Returns the logical names of a generation's tables, in creation order. */
  static List<String> tableNames(Connection db, String projection, int generation)
      throws SQLException {
    return query(
        db,
        """
        SELECT name FROM trimaran_tables WHERE projection = ? AND generation = ? ORDER BY ordinal\
        """,
        row -> row.getString(1),
        projection,
        generation);
  }

  /**
   * Creates the empty tables of a definition.
   *
   * @throws ProjectionException if a name is already in use or the database rejects the schema
   */
  static void create(Connection db, Projection projection, int generation) throws SQLException {
    List<String> tables = projection.tables();
    for (String table : tables) {
      requireFree(db, projection, table);
      requireUsable(db, table);
    }
    for (int i = 0; i < tables.size(); i++) {
      update(
          db,
          "INSERT INTO trimaran_tables VALUES (?, ?, ?, ?)",
          projection.name(),
          generation,
          i,
          tables.get(i));
    }
    for (String statement : projection.schema()) {
      String physical = TableNames.physical(statement, tables, generation);
      TableNames.requireResolved(physical, tables);
      String advice =
          generation > 1 && NAMED_OBJECT.matcher(SqlText.withoutQuotes(statement)).find()
              ? "; the name of a constraint, sequence or trigger must include its table in braces,"
                  + " as in {balances}_key, because a rebuild creates a second one"
              : "";
      execute(db, physical, "the database rejects the statement " + statement + advice);
    }
    if (Dialect.of(db) == Dialect.POSTGRESQL) {
      for (String table : tables) {
        Dialect.execute(db, PostgresSchema.allowPublication(table + "_g" + generation));
      }
    }
  }

  /** Runs a statement, and reports a non-transient failure as an error in the definition. */
  static void execute(Connection db, String sql, String problem) throws SQLException {
    try {
      Dialect.execute(db, sql);
    } catch (SQLException e) {
      if (Dialect.isTransient(e)) {
        throw e;
      }
      throw new ProjectionException(problem + ": " + e.getMessage() + PostgresSchema.advice(e), e);
    }
  }

  /**
   * Checks that the table's name is available for a view. The check runs before anything is
   * created.
   */
  private static void requireUsable(Connection db, String table) throws SQLException {
    execute(
        db,
        "SELECT 1 FROM (SELECT 1 AS one) AS " + table,
        table + " is a reserved word or an invalid name in this database, so rename the table");
    String[] types = {"TABLE", "BASE TABLE"};
    try (ResultSet existing = db.getMetaData().getTables(null, db.getSchema(), "%", types)) {
      while (existing.next()) {
        if (table.equalsIgnoreCase(existing.getString("TABLE_NAME"))) {
          throw new ProjectionException(
              "the database already has a table %s, and the projection needs that name for its view:"
                      .formatted(table)
                  + " drop or rename that table, or choose another name");
        }
      }
    }
  }

  private static void requireFree(Connection db, Projection projection, String table)
      throws SQLException {
    List<String> others =
        query(
            db,
            "SELECT projection FROM trimaran_tables WHERE LOWER(name) = LOWER(?) AND projection <>"
                + " ?",
            row -> row.getString(1),
            table,
            projection.name());
    if (!others.isEmpty()) {
      throw new ProjectionException(
          "table %s of projection %s belongs to projection %s: rename the table or delete its owner"
              .formatted(table, projection.name(), others.getFirst()));
    }
  }

  /**
   * Points the views at the tables of a generation, and drops the views of tables that only earlier
   * generations had.
   */
  static void pointViews(Connection db, Dialect dialect, String projection, int generation)
      throws SQLException {
    dialect.setLockTimeout(db, SWAP_LOCK_TIMEOUT);
    for (String table : tableNames(db, projection, generation)) {
      dialect.pointView(db, table, table + "_g" + generation);
    }
    List<String> obsolete =
        query(
            db,
            """
            SELECT DISTINCT name FROM trimaran_tables t
            WHERE projection = ? AND generation < ? AND NOT EXISTS (
              SELECT 1 FROM trimaran_tables n WHERE n.projection = t.projection
                AND n.generation = ? AND LOWER(n.name) = LOWER(t.name))\
            """,
            row -> row.getString(1),
            projection,
            generation,
            generation);
    for (String table : obsolete) {
      dialect.dropView(db, table);
    }
  }

  /** Drops the views for readers. */
  static void dropViews(Connection db, Dialect dialect, String projection) throws SQLException {
    List<String> all =
        query(
            db,
            "SELECT DISTINCT name FROM trimaran_tables WHERE projection = ?",
            row -> row.getString(1),
            projection);
    for (String table : all) {
      dialect.dropView(db, table);
    }
  }

  /** Drops the tables of a generation. No view may still point to them. */
  static void drop(Connection db, String projection, int generation) throws SQLException {
    List<String> tables =
        tableNames(db, projection, generation).reversed().stream()
            .map(table -> table + "_g" + generation)
            .toList();
    if (Dialect.of(db) == Dialect.POSTGRESQL && !tables.isEmpty()) {
      // Policies can make the tables depend on each other in any order.
      Dialect.execute(db, "DROP TABLE IF EXISTS " + String.join(", ", tables));
    } else {
      for (String table : tables) {
        Dialect.execute(db, "DROP TABLE IF EXISTS " + table);
      }
    }
    update(
        db,
        "DELETE FROM trimaran_tables WHERE projection = ? AND generation = ?",
        projection,
        generation);
  }
}
