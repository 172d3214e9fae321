package dev.trimaran.events.toolkit.projection;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lets projections run in PostgreSQL with a role that may only read and change rows. */
final class PostgresSchema {
  private static final Pattern CREATED_NAME = Pattern.compile("IF NOT EXISTS (\\w+)");
  private static final Pattern CHANGES_ROWS =
      SqlText.pattern("^\\s*(?:INSERT|UPDATE|DELETE|MERGE|WITH)\\b");
  private static final String SKIPPED = "trimaran_skipped";

  private PostgresSchema() {}

  /**
   * Even {@code IF NOT EXISTS} needs the privilege to create, so this looks into the catalog first.
   */
  static void createMissing(Connection db) throws SQLException {
    List<String> present =
        Database.query(
            db,
            """
            SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
            WHERE nspname = current_schema() AND relname LIKE 'trimaran%'\
            """,
            row -> row.getString(1));
    List<String> missing =
        ProjectionRegistry.TABLES.stream()
            .filter(sql ->
                CREATED_NAME
                    .matcher(sql)
                    .results()
                    .noneMatch(name -> present.contains(name.group(1))))
            .toList();
    if (missing.isEmpty()) {
      return;
    }
    Dialect.POSTGRESQL.lockSchema(db);
    try {
      Dialect.execute(db, String.join(";", missing) + ";" + allowPublication(SKIPPED));
    } catch (SQLException e) {
      throw new SQLException(e.getMessage() + advice(e), e.getSQLState(), e);
    }
  }

  /** Returns what to do about a missing privilege, or an empty string for any other failure. */
  static String advice(SQLException failure) {
    return "42501".equals(failure.getSQLState()) && failure.getCause() == null
        ? "; create the tables in a migration (trimaran proj schema, or Projector.schemaSql), and"
            + " rebuild or delete a projection as the owner of its tables, with CREATE on their schema"
        : "";
  }

  /**
   * A published table without a primary key rejects updates and deletions, unless it has this
   * setting.
   */
  static String allowPublication(String table) {
    return """
    DO $do$ BEGIN
      IF (SELECT relreplident = 'd' FROM pg_class WHERE oid = to_regclass('%1$s'))
          AND NOT EXISTS (SELECT FROM pg_index WHERE indrelid = to_regclass('%1$s') AND indisprimary) THEN
        ALTER TABLE %1$s REPLICA IDENTITY FULL;
      END IF;
    END $do$\
    """
        .formatted(table);
  }

  static String script(List<Projection> projections) {
    List<String> statements = new ArrayList<>(ProjectionRegistry.TABLES);
    statements.add(allowPublication(SKIPPED));
    statements.add(
        "INSERT INTO trimaran_format VALUES (%s) ON CONFLICT DO NOTHING"
            .formatted(ProjectionRegistry.FORMAT_VERSION));
    for (Projection projection : projections) {
      String name = "'" + projection.name().replace("'", "''") + "'";
      List<String> tables = projection.tables();
      // The epoch is random for the same reason as in ProjectionRegistry.acquire.
      statements.add(
          "INSERT INTO trimaran_projections VALUES (%s, %s, 1, (random() * 1e15)::bigint, '', 0)"
              .formatted(name, projection.version()));
      statements.add("INSERT INTO trimaran_checkpoints VALUES (" + name + ", 1, 0, 0, 0)");
      for (String statement : projection.schema()) {
        String physical = TableNames.physical(statement, tables, 1).strip();
        TableNames.requireResolved(physical, tables);
        statements.add(physical.contains("--") ? physical + "\n" : physical);
      }
      for (String table : tables) {
        statements.add(allowPublication(table + "_g1"));
        statements.add("CREATE VIEW %1$s AS SELECT * FROM %1$s_g1".formatted(table));
        statements.add(
            "INSERT INTO trimaran_tables VALUES (%s, 1, %s, '%s')"
                .formatted(name, tables.indexOf(table), table));
      }
    }
    return String.join(";\n", statements) + ";\n";
  }

  /**
   * Resets a projection by deleting its rows if this role cannot drop its tables, and returns
   * whether it did.
   */
  static boolean emptyUnlessOwner(Connection db, String projection) throws SQLException {
    String fence =
        """
        UPDATE trimaran_projections p SET epoch = epoch + 1, owner = '', lease_until_ms = 0
        WHERE name = ? AND EXISTS (SELECT FROM trimaran_tables t
          JOIN pg_class c ON c.oid = to_regclass(t.name || '_g' || t.generation)
          WHERE t.projection = p.name AND NOT pg_has_role(relowner, 'USAGE'))\
        """;
    if (Dialect.of(db) != Dialect.POSTGRESQL || Database.update(db, fence, projection) == 0) {
      return false;
    }
    // This waits for a batch that is being written, so that its rows are deleted too.
    TableGenerations.deleteProgress(db, projection);
    Ownership fenced = requireNonNull(ProjectionRegistry.find(db, projection));
    ProjectionRegistry.createCheckpoints(db, fenced, 1, 0);
    Notes.markEmptied(db, projection);
    int generation = fenced.generation();
    for (String table : Tables.tableNames(db, projection, generation).reversed()) {
      Dialect.execute(db, "DELETE FROM " + table + "_g" + generation);
    }
    return true;
  }

  /** Gives emptied tables the initial rows of their definition. */
  static void restartIfEmptied(Connection db, Projection projection, Ownership owner)
      throws SQLException {
    if (Notes.takeEmptied(db, owner.projection())) {
      for (String statement : projection.schema()) {
        if (CHANGES_ROWS.matcher(SqlText.withoutQuotes(statement)).find()) {
          Dialect.execute(
              db, TableNames.physical(statement, projection.tables(), owner.generation()));
        }
      }
    }
  }
}
