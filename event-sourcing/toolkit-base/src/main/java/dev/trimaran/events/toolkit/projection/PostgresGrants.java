package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Carries privileges over to the tables and views that replace a read model's. */
final class PostgresGrants {
  /** The owner counts as a grantee, because another role may run the rebuild. */
  private static final String GRANTS =
      """
      SELECT privilege_type, column_name, is_grantable,
        CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END
      FROM pg_class c, LATERAL (
          SELECT '', coalesce(relacl, acldefault('r', relowner))
          UNION ALL SELECT quote_ident(attname), attacl FROM pg_attribute
            WHERE attrelid = c.oid AND NOT attisdropped) lists (column_name, acl),
        aclexplode(acl)
      WHERE c.oid = to_regclass(?)\
      """;

  /** The privileges that other roles get by default on a relation like {@code c}. */
  private static final String DEFAULTS =
      """
      SELECT privilege_type, grantee FROM pg_default_acl, aclexplode(defaclacl)
      WHERE defaclrole = c.relowner AND defaclobjtype = 'r' AND defaclnamespace IN (0, c.relnamespace)
        AND grantee <> c.relowner\
      """;

  private static final String COLUMNS =
      "SELECT quote_ident(attname) FROM pg_attribute WHERE attrelid = to_regclass(?)";

  private static final String SEQUENCES =
      """
      SELECT DISTINCT s.oid::regclass::text FROM pg_attrdef a
      JOIN pg_depend d ON d.classid = 'pg_attrdef'::regclass AND d.objid = a.oid
      JOIN pg_class s ON s.oid = d.refobjid AND s.relkind = 'S' AND pg_has_role(s.relowner, 'USAGE')
      WHERE a.adrelid = to_regclass(?)\
      """;

  /**
   * A privilege on one column, or on the whole relation if the column is empty. Names are quoted.
   */
  record Grant(String privilege, String column, boolean isGrantable, String role) {}

  private PostgresGrants() {}

  static List<Grant> of(Connection db, String relation) throws SQLException {
    return Database.query(
        db,
        GRANTS,
        row -> new Grant(row.getString(1), row.getString(2), row.getBoolean(3), row.getString(4)),
        relation);
  }

  /** Returns whether a relation would get more privileges if its owner created it again. */
  static boolean lacksDefaults(Connection db, String relation) throws SQLException {
    return PostgresSchema.holds(
        db,
        relation,
        "EXISTS ("
            + DEFAULTS
            + " EXCEPT SELECT privilege_type, grantee FROM aclexplode(c.relacl))");
  }

  /**
   * Revokes the default privileges of a new relation and its partitions, because an administrator
   * may have revoked them from its predecessor.
   */
  static void revokeDefaults(Connection db, String relation) throws SQLException {
    String query =
        """
        SELECT concat('REVOKE ', privilege_type, ' ON ', c.oid::regclass, ' FROM ',
          CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
        FROM to_regclass(?) root, pg_class c, LATERAL (%s) defaults
        WHERE c.oid = ANY (root || ARRAY(SELECT relid FROM pg_partition_tree(root)))\
        """
            .formatted(DEFAULTS);
    Dialect.execute(
        db, String.join(";", Database.query(db, query, row -> row.getString(1), relation)));
  }

  /** Grants privileges, except on columns that the relation does not have. */
  static void apply(Connection db, String relation, List<Grant> grants) throws SQLException {
    List<String> columns = Database.query(db, COLUMNS, row -> row.getString(1), relation);
    List<String> sequences = Database.query(db, SEQUENCES, row -> row.getString(1), relation);
    List<String> statements = new ArrayList<>();
    for (Grant grant : grants) {
      if (grant.column.isEmpty() || columns.contains(grant.column)) {
        statements.add(
            "GRANT %s%s ON %s TO %s%s"
                .formatted(
                    grant.privilege,
                    grant.column.isEmpty() ? "" : " (" + grant.column + ")",
                    relation,
                    grant.role,
                    grant.isGrantable ? " WITH GRANT OPTION" : ""));
      }
      if (grant.privilege.equals("INSERT")) {
        sequences.forEach(
            name -> statements.add("GRANT USAGE ON SEQUENCE " + name + " TO " + grant.role));
      }
    }
    Dialect.execute(db, String.join(";", statements));
  }

  /**
   * Copies the grants of each table to its successor. A table that is new in this version, and its
   * view, are granted only to the roles that write the read model. So are the sequences.
   */
  static void copy(Connection db, Projection projection, int from, int to) throws SQLException {
    List<String> before = Tables.tableNames(db, projection.name(), from);
    List<Grant> first = before.isEmpty() ? List.of() : of(db, before.getFirst() + "_g" + from);
    List<String> writers =
        first.stream().filter(grant -> grant.privilege.equals("INSERT")).map(Grant::role).toList();
    for (String sequence : TableNames.sequences(projection.schema())) {
      String name = TableNames.physical(sequence, projection.tables(), to);
      for (String role : writers) {
        Dialect.execute(db, "GRANT USAGE ON SEQUENCE " + name + " TO " + role);
      }
    }
    for (String table : projection.tables()) {
      if (TableNames.findIgnoringCase(before, table).isPresent()) {
        apply(db, table + "_g" + to, of(db, table + "_g" + from));
      } else {
        List<Grant> inherited =
            first.stream().filter(grant -> writers.contains(grant.role)).toList();
        PostgresViews.point(db, table, table + "_g" + to);
        apply(db, table + "_g" + to, inherited);
        boolean bypassesPolicies =
            PostgresPolicies.isEnabled(db, table + "_g" + to)
                && !PostgresViews.isSecurityInvoker(db, table);
        if (!bypassesPolicies) {
          apply(db, table, inherited);
        }
      }
    }
  }
}
