package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Points a read model's view at another table. If the columns differ, PostgreSQL can only drop the
 * view and the views that depend on it, so they are created again with their owners, options and
 * grants.
 */
final class PostgresViews {
  private static final String INVALID_TABLE_DEFINITION = "42P16";

  /** Lists a view, and then each dependent view after the views that it uses. */
  private static final String DEPENDENTS =
      """
      WITH RECURSIVE tree (oid, depth) AS (
        SELECT to_regclass(?)::oid, 0
        UNION SELECT r.ev_class, depth + 1 FROM tree
          JOIN pg_depend d ON d.refobjid = tree.oid AND d.classid = 'pg_rewrite'::regclass
          JOIN pg_rewrite r ON r.oid = d.objid AND r.ev_class <> tree.oid AND r.rulename = '_RETURN')
      SELECT c.oid::regclass::text, coalesce(' WITH (' || array_to_string(reloptions, ',') || ')', ''),
        pg_get_viewdef(c.oid), relowner::regrole::text, quote_nullable(obj_description(c.oid, 'pg_class'))
      FROM (SELECT oid, max(depth) AS depth FROM tree GROUP BY oid) views JOIN pg_class c USING (oid)
      WHERE relkind = 'v' AND (depth = 0 OR NOT relhastriggers) ORDER BY depth\
      """;

  private record View(
      String name,
      String options,
      String query,
      String owner,
      String comment,
      List<PostgresGrants.Grant> grants) {}

  private PostgresViews() {}

  static void point(Connection db, String name, String table) throws SQLException {
    List<View> views =
        Database.query(
            db,
            DEPENDENTS,
            row ->
                new View(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getString(4),
                    row.getString(5),
                    PostgresGrants.of(db, row.getString(1))),
            name);
    String query = "SELECT * FROM " + table;
    Savepoint savepoint = db.setSavepoint();
    try {
      Dialect.execute(
          db,
          "CREATE OR REPLACE VIEW "
              + name
              + (views.isEmpty() ? "" : views.getFirst().options)
              + " AS "
              + query);
    } catch (SQLException e) {
      if (!INVALID_TABLE_DEFINITION.equals(e.getSQLState())) {
        throw e;
      }
      db.rollback(savepoint);
      recreate(db, views, query);
    }
    if (views.isEmpty()) {
      Dialect.execute(db, obeyPolicies(name, table));
    }
  }

  /**
   * Returns a statement that keeps a new view from bypassing its table's row security. Before
   * PostgreSQL 15, it can only withhold the default privileges.
   */
  static String obeyPolicies(String view, String table) {
    return """
    DO $do$ DECLARE reader text; BEGIN
      IF NOT (SELECT relrowsecurity FROM pg_class WHERE oid = '%2$s'::regclass) THEN RETURN; END IF;
      IF current_setting('server_version_num')::integer >= 150000 THEN
        ALTER VIEW %1$s SET (security_invoker = true);
        RETURN;
      END IF;
      FOR reader IN SELECT CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END
          FROM pg_class, aclexplode(relacl) WHERE oid = '%1$s'::regclass AND grantee <> relowner LOOP
        EXECUTE 'REVOKE ALL ON %1$s FROM ' || reader;
      END LOOP;
    END $do$\
    """
        .formatted(view, table);
  }

  /**
   * Returns whether a view does more than select its table's columns, or omits a column that the
   * table's successor has too.
   */
  static boolean isEdited(Connection db, String view, String table, String successor)
      throws SQLException {
    String query =
        """
        SELECT pg_get_viewdef(v), t::text, string_agg(quote_ident(attname), ',' ORDER BY attnum)
        FROM to_regclass(?) v, to_regclass(?) t, pg_attribute
        WHERE pg_get_viewdef(v) IS NOT NULL AND attrelid = t AND attnum > 0 AND NOT attisdropped
          AND attname IN (SELECT attname FROM pg_attribute WHERE attrelid IN (v, to_regclass(?)))
        GROUP BY v, t\
        """;
    Database.Row<Boolean> differs =
        row -> {
          String actual = row.getString(1).replace(row.getString(2) + ".", "");
          String plain = "SELECT %s FROM %s;".formatted(row.getString(3), row.getString(2));
          return !actual.replaceAll("\\s", "").equals(plain.replaceAll("\\s", ""));
        };
    return Database.query(db, query, differs, view, table, successor).contains(true);
  }

  /** Returns whether a view reads its tables with the privileges and policies of its reader. */
  static boolean isSecurityInvoker(Connection db, String view) throws SQLException {
    return PostgresSchema.holds(
        db,
        view,
        "(SELECT option_value::boolean FROM pg_options_to_table(reloptions)"
            + " WHERE option_name = 'security_invoker')");
  }

  private static void recreate(Connection db, List<View> views, String query) throws SQLException {
    String names = views.stream().map(View::name).collect(Collectors.joining(", "));
    try {
      Dialect.execute(db, "DROP VIEW " + names);
      for (View view : views) {
        Dialect.execute(
            db,
            "CREATE VIEW "
                + view.name
                + view.options
                + " AS "
                + (view.equals(views.getFirst()) ? query : view.query));
        PostgresGrants.revokeDefaults(db, view.name);
        PostgresGrants.apply(db, view.name, view.grants);
        Dialect.execute(
            db,
            "COMMENT ON VIEW %1$s IS %2$s; ALTER VIEW %1$s OWNER TO %3$s"
                .formatted(view.name, view.comment, view.owner));
      }
    } catch (SQLException e) {
      if (Dialect.isTransient(e)) {
        throw e;
      }
      throw new ProjectionException(
          "the columns have changed, but the views "
              + names
              + " cannot be created again: "
              + e.getMessage()
              + "; change or drop the dependent object, or rebuild as its owner",
          e);
    }
  }
}
