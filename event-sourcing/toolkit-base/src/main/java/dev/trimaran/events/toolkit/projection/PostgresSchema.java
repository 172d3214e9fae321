package dev.trimaran.events.toolkit.projection;

import static java.util.Objects.requireNonNull;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets projections run in PostgreSQL with a role that may only read and change rows. */
final class PostgresSchema {
  private static final Pattern CREATED_NAME = Pattern.compile("IF NOT EXISTS (\\w+)");
  private static final Pattern CHANGES_ROWS =
      SqlText.pattern("^\\s*(?:INSERT|UPDATE|DELETE|MERGE|WITH)\\b");

  /** Matches the start of a statement that creates a table with the rows of a query. */
  private static final Pattern CREATES_ROWS =
      SqlText.pattern(
          "^\\s*CREATE\\s+(?:UNLOGGED\\s+)?TABLE\\s+(?:IF\\s+NOT\\s+EXISTS\\s+)?(\\w+_g\\d+)\\b"
              + "\\s*(?:\\([^()]*\\)\\s*)?AS\\b(?!(?s:.*)\\bWITH\\s+NO\\s+DATA\\b)");

  private static final Pattern WITH_DATA = SqlText.pattern("\\bWITH\\s+DATA[\\s;]*$");
  private static final String SKIPPED = "trimaran_skipped";

  /**
   * Keeps error texts and payloads out of {@code pg_stats}, where they would survive an erasure.
   * Setting a column's type removes its samples. After a failure, the next start tries again.
   */
  private static final String STOP_SAMPLING =
      """
      DO $do$ DECLARE c record; old_timeout text := current_setting('lock_timeout'); BEGIN
        SET LOCAL lock_timeout = '200ms';
        FOR c IN SELECT relname, attname FROM pg_class t JOIN pg_attribute ON attrelid = t.oid
            WHERE t.oid IN (to_regclass('trimaran_quarantine'), to_regclass('trimaran_outbox'))
              AND attname IN ('failure', 'payload') AND attstattarget IS DISTINCT FROM 0
              AND pg_has_role(relowner, 'USAGE') ORDER BY 1, 2 LOOP
          BEGIN
            EXECUTE format('ALTER TABLE %1$I ALTER %2$I TYPE varchar, ALTER %2$I SET STATISTICS 0',
              c.relname, c.attname);
          EXCEPTION WHEN OTHERS THEN
            RAISE WARNING 'pg_stats keeps samples of %.%: %', c.relname, c.attname, SQLERRM;
          END;
        END LOOP;
        PERFORM set_config('lock_timeout', old_timeout, true);
      END $do$\
      """;

  private PostgresSchema() {}

  /**
   * Returns whether a relation exists, and its row {@code c} in {@code pg_class} meets a condition.
   */
  static boolean holds(Connection db, String relation, String condition) throws SQLException {
    String query = "SELECT " + condition + " FROM pg_class c WHERE c.oid = to_regclass(?)";
    return Database.query(db, query, row -> row.getBoolean(1), relation).contains(true);
  }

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
    if (!missing.isEmpty()) {
      Dialect.POSTGRESQL.lockSchema(db);
      try {
        Dialect.execute(db, String.join(";", missing) + ";" + allowPublication(SKIPPED));
      } catch (SQLException e) {
        throw new SQLException(e.getMessage() + advice(e), e.getSQLState(), e);
      }
    }
    Dialect.execute(db, STOP_SAMPLING);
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
    statements.add(STOP_SAMPLING);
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
        statements.add(PostgresViews.obeyPolicies(table, table + "_g1"));
        statements.add(
            "INSERT INTO trimaran_tables VALUES (%s, 1, %s, '%s')"
                .formatted(name, tables.indexOf(table), table));
      }
    }
    return String.join(";\n", statements) + ";\n";
  }

  /**
   * Resets a projection by deleting its rows, if this role cannot drop its tables or if their
   * grants or restrictions would be lost. Returns whether it did.
   */
  static boolean emptyUnlessDroppable(Connection db, String projection) throws SQLException {
    String fence =
        "UPDATE trimaran_projections SET epoch = epoch + 1, owner = '', lease_until_ms = 0 WHERE name = ?";
    if (Dialect.of(db) != Dialect.POSTGRESQL || Database.update(db, fence, projection) == 0) {
      return false;
    }
    Ownership fenced = requireNonNull(ProjectionRegistry.find(db, projection));
    boolean isOwner = ownsTables(db, projection);
    if (isOwner && !PostgresAccess.mustKeep(db, fenced)) {
      return false;
    }
    // This waits for a batch that is being written, so that its rows are deleted too.
    TableGenerations.deleteProgress(db, projection);
    ProjectionRegistry.createCheckpoints(db, fenced, 1, 0);
    Notes.markEmptied(db, projection);
    List<String> tables =
        Tables.tableNames(db, projection, fenced.generation()).reversed().stream()
            .map(table -> table + "_g" + fenced.generation())
            .toList();
    if (isOwner) {
      // Unlike DELETE, TRUNCATE ignores the policies that FORCE applies to the owner.
      Dialect.execute(db, "TRUNCATE " + String.join(", ", tables) + " RESTART IDENTITY");
      for (int generation : ProjectionRegistry.generations(db, projection)) {
        if (generation != fenced.generation()) {
          Tables.drop(db, projection, generation);
        }
      }
    } else {
      for (String table : tables) {
        deleteRows(db, table);
      }
    }
    return true;
  }

  /** Returns whether this role may point a projection's views at new tables. */
  static boolean maySwap(Connection db, Projection projection) throws SQLException {
    for (String view : projection.tables()) {
      if (Dialect.of(db) == Dialect.POSTGRESQL
          && holds(db, view, "relkind = 'v' AND NOT pg_has_role(relowner, 'USAGE')")) {
        return false;
      }
    }
    return true;
  }

  private static boolean ownsTables(Connection db, String projection) throws SQLException {
    String query =
        """
        SELECT pg_has_role(relowner, 'USAGE') FROM trimaran_tables t
        JOIN pg_class c ON c.oid = to_regclass(t.name || '_g' || t.generation) WHERE t.projection = ?\
        """;
    return !Database.query(db, query, row -> row.getBoolean(1), projection).contains(false);
  }

  private static void deleteRows(Connection db, String table) throws SQLException {
    if (HiddenRows.arePossible(db, table, List.of("DELETE"))) {
      throw new ProjectionException(
          "row-level security may keep this role from deleting all rows of "
              + table
              + ": reset the projection as the owner of its tables");
    }
    Dialect.execute(db, "DELETE FROM " + table);
  }

  /**
   * Returns the first generation after {@code last} whose table names are free. A restore over a
   * newer database leaves tables that the registry does not list. They are not dropped, because
   * nothing proves that they belong to the projection.
   *
   * @param current the tables of the current generation, whose policies the new tables inherit
   */
  static int nextGeneration(Connection db, Projection projection, int last, List<String> current)
      throws SQLException {
    if (Dialect.of(db) != Dialect.POSTGRESQL) {
      return last + 1;
    }
    for (int generation = last + 1; ; generation++) {
      List<String> taken = new ArrayList<>();
      for (String table : projection.tables()) {
        String name = table + "_g" + generation;
        if (!holds(db, name, "relnamespace = quote_ident(current_schema())::regnamespace")) {
          continue;
        }
        if (PostgresPolicies.isEnabled(db, name)
            && TableNames.findIgnoringCase(current, table).isEmpty()) {
          throw ProjectionException.ofSchema(
              projection.name(),
              new ProjectionException(
                  """
                  the table %s already exists, and a replacement would lack its row-level security: \
                  if a restore has left it behind, drop it with CASCADE, and secure the new table\
                  """
                      .formatted(name)));
        }
        taken.add(name);
      }
      if (taken.isEmpty()) {
        return generation;
      }
      ProjectionReporter.LOG.log(
          System.Logger.Level.WARNING,
          "projection %s does not use the tables %s: drop them if a restore has left them behind"
              .formatted(projection.name(), taken));
    }
  }

  /** Gives emptied tables the initial rows of their definition. */
  static void restartIfEmptied(Connection db, Projection projection, Ownership owner)
      throws SQLException {
    if (Notes.takeEmptied(db, owner.projection())) {
      for (String statement : projection.schema()) {
        String sql = TableNames.physical(statement, projection.tables(), owner.generation());
        String code = SqlText.withoutQuotes(sql);
        Matcher created = CREATES_ROWS.matcher(code);
        if (CHANGES_ROWS.matcher(code).find()) {
          Dialect.execute(db, sql);
        } else if (created.find()) {
          String query = WITH_DATA.matcher(sql.substring(created.end())).replaceFirst("");
          Dialect.execute(db, "INSERT INTO " + created.group(1) + " " + query);
        }
      }
    }
  }
}
