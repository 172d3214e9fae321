package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;

/**
 * Ensures that a rebuild in PostgreSQL shows no role more than it could see before. The new tables
 * are closed while they are filled. The swap gives them the restrictions and grants that the old
 * tables have at that moment, or fails.
 */
final class PostgresAccess {
  private static final String CLOSING_POLICY = "trimaran_rebuild";

  /**
   * Whether the owner could not create a relation again, or another role would lose its privileges.
   * PostgreSQL's predefined roles have OIDs below 16384.
   */
  private static final String IS_SHARED =
      """
      NOT has_schema_privilege(relowner, relnamespace, 'CREATE') OR EXISTS (
        SELECT FROM pg_roles r WHERE r.oid >= 16384 AND NOT pg_has_role(r.oid, relowner, 'USAGE')
          AND has_any_column_privilege(r.oid, c.oid, 'SELECT, INSERT'))\
      """;

  private final Connection db;
  private final Projection projection;
  private final Ownership from;
  private final Ownership to;
  private final List<String> oldTables;
  private final PostgresPolicies policies;

  PostgresAccess(Connection db, Projection projection, Ownership from, Ownership to)
      throws SQLException {
    this.db = db;
    this.projection = projection;
    this.from = from;
    this.to = to;
    policies = new PostgresPolicies(db, from, to);
    oldTables = Tables.tableNames(db, projection.name(), from.generation());
  }

  /** Returns whether dropping a generation and creating it again could change a role's access. */
  static boolean mustKeep(Connection db, Ownership current) throws SQLException {
    for (String table : Tables.tableNames(db, current.projection(), current.generation())) {
      String physical = table + "_g" + current.generation();
      if (isRestricted(db, table, physical)
          || PostgresSchema.holds(db, table, IS_SHARED)
          || PostgresSchema.holds(db, physical, IS_SHARED)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isRestricted(Connection db, String view, String table)
      throws SQLException {
    return PostgresSchema.holds(
            db, table, "relrowsecurity OR EXISTS (SELECT FROM pg_policy WHERE polrelid = c.oid)")
        || PostgresGrants.lacksDefaults(db, table)
        || PostgresGrants.lacksDefaults(db, view)
        || PostgresViews.isEdited(db, view, table, table);
  }

  /** Closes the new tables to other roles, in the transaction that creates them. */
  void close() throws SQLException {
    // A trial reports an obstacle before the log is replayed.
    Savepoint trial = db.setSavepoint();
    copyRestrictions();
    db.rollback(trial);
    for (String table : projection.tables()) {
      if (existed(table)) {
        PostgresGrants.revokeDefaults(db, next(table));
      }
      // The definition itself may grant access. The real policies could reject the rebuild's rows.
      if (existed(table) && PostgresPolicies.isEnabled(db, old(table))) {
        Dialect.execute(
            db,
            """
            ALTER TABLE %1$s ENABLE ROW LEVEL SECURITY;
            CREATE POLICY %2$s ON %1$s AS RESTRICTIVE USING (pg_has_role(%3$s::oid, 'USAGE'))\
            """
                .formatted(next(table), CLOSING_POLICY, attribute(next(table), "relowner")));
      }
    }
  }

  /** Opens the new tables to the roles of the old ones, in the transaction of the swap. */
  void open() throws SQLException {
    for (String table : oldTables) {
      // A change of a policy needs an exclusive lock, so none commits between the copy and the
      // swap.
      if (PostgresSchema.holds(db, old(table), "has_table_privilege(c.oid, 'SELECT')")) {
        Dialect.execute(db, "LOCK " + old(table) + " IN ACCESS SHARE MODE");
      }
    }
    for (String table : projection.tables()) {
      if (PostgresPolicies.isEnabled(db, next(table))) {
        Dialect.execute(db, "DROP POLICY IF EXISTS " + CLOSING_POLICY + " ON " + next(table));
      }
    }
    copyRestrictions();
    policies.warnAboutUndeclared();
    PostgresGrants.copy(db, projection, from.generation(), to.generation());
    for (String table : projection.tables()) {
      warnIfViewBypassesNewPolicies(table);
    }
  }

  /** The view keeps its options, because its readers may have no privilege on the table. */
  private void warnIfViewBypassesNewPolicies(String table) throws SQLException {
    if (existed(table)
        && !PostgresPolicies.isEnabled(db, old(table))
        && PostgresPolicies.isEnabled(db, next(table))
        && !PostgresViews.isSecurityInvoker(db, table)) {
      ProjectionReporter.LOG.log(
          System.Logger.Level.WARNING,
          """
          %2$s has row-level security, but readers of the view %1$s see all rows that its owner sees: \
          run ALTER VIEW %1$s SET (security_invoker = true), which needs PostgreSQL 15, and grant \
          them SELECT on %2$s\
          """
              .formatted(table, next(table)));
    }
  }

  private void copyRestrictions() throws SQLException {
    List<String> secured = new ArrayList<>();
    for (String table : oldTables) {
      policies.requireNoOutsidePolicy(table);
      if (PostgresPolicies.isEnabled(db, old(table))) {
        secured.add(table);
      }
    }
    for (String table : projection.tables()) {
      if (existed(table)) {
        requireUneditedView(table);
        policies.copy(table);
      } else if (!secured.isEmpty() && !PostgresPolicies.isEnabled(db, next(table))) {
        throw new ProjectionException(
            """
            %1$s has row-level security, but the new table %2$s has none: add ALTER TABLE {%2$s} \
            ENABLE ROW LEVEL SECURITY and the table's policies to the projection's schema\
            """
                .formatted(old(secured.getFirst()), table));
      }
      if (!secured.isEmpty()) {
        copyOwner(old(existed(table) ? table : secured.getFirst()), next(table));
      }
    }
  }

  private void requireUneditedView(String table) throws SQLException {
    if (PostgresViews.isEdited(db, table, old(table), next(table))) {
      throw new ProjectionException(
          """
          the view %1$s has been edited, and a rebuild would expose the rows and columns that it \
          hides: define it as SELECT * FROM %2$s, and restrict readers by a policy or another view\
          """
              .formatted(table, old(table)));
    }
  }

  /** Policies exempt the owner, so they mean the same only under the same owner. */
  private void copyOwner(String old, String next) throws SQLException {
    String owner = attribute(old, "relowner::regrole");
    Tables.execute(
        db,
        "ALTER TABLE " + next + " OWNER TO " + owner,
        "row-level security requires that " + owner + " also owns " + next);
  }

  private String attribute(String table, String expression) throws SQLException {
    String query = "SELECT " + expression + " FROM pg_class WHERE oid = ?::regclass";
    return Database.query(db, query, row -> row.getString(1), table).getFirst();
  }

  private boolean existed(String table) {
    return TableNames.findIgnoringCase(oldTables, table).isPresent();
  }

  private String old(String table) {
    return table + "_g" + from.generation();
  }

  private String next(String table) {
    return table + "_g" + to.generation();
  }
}
