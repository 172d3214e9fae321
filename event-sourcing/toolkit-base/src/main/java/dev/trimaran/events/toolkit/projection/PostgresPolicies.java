package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies row-level security from one generation of a read model's tables to the next. */
final class PostgresPolicies {
  private static final String POLICIES =
      """
      SELECT quote_ident(policyname), permissive = 'PERMISSIVE',
        concat('AS ', permissive, ' FOR ', cmd, ' TO ',
          (SELECT string_agg(quote_ident(r), ', ') FROM unnest(roles) r)),
        concat(' USING (' || qual || ')', ' WITH CHECK (' || with_check || ')')
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
      JOIN pg_policies ON schemaname = nspname AND tablename = relname
      WHERE c.oid = to_regclass(?)\
      """;

  private static final String OUTSIDE_POLICIES =
      """
      SELECT format('%I on %s', polname, polrelid::regclass) FROM pg_policy p
      JOIN pg_depend d ON d.classid = p.tableoid AND d.objid = p.oid
      WHERE refclassid = 'pg_class'::regclass AND refobjid = to_regclass(?)
        AND NOT EXISTS (SELECT FROM trimaran_tables t
          WHERE projection = ? AND to_regclass(t.name || '_g' || generation) = polrelid)\
      """;

  /** A literal, a quoted name, or a name with its preceding dot, as PostgreSQL prints them. */
  private static final Pattern TOKEN =
      Pattern.compile("'[^']*'(?:::regclass)?|\"[^\"]*\"|\\.?\\w+");

  private record Policy(String name, boolean isPermissive, String scope, String conditions) {}

  private final Connection db;
  private final Ownership from;
  private final Ownership to;
  private final List<String> oldTables;
  private final List<String> undeclared = new ArrayList<>();

  PostgresPolicies(Connection db, Ownership from, Ownership to) throws SQLException {
    this.db = db;
    this.from = from;
    this.to = to;
    oldTables =
        Tables.tableNames(db, from.projection(), from.generation()).stream()
            .map(table -> table.toLowerCase(Locale.ROOT))
            .toList();
  }

  static boolean isEnabled(Connection db, String table) throws SQLException {
    return PostgresSchema.holds(db, table, "relrowsecurity");
  }

  /** A policy of another table would go on deciding by the rows of a retired table. */
  void requireNoOutsidePolicy(String table) throws SQLException {
    String old = table + "_g" + from.generation();
    List<String> outside =
        Database.query(db, OUTSIDE_POLICIES, row -> row.getString(1), old, from.projection());
    if (!outside.isEmpty()) {
      throw new ProjectionException(
          "the policy %s reads %s, which a rebuild replaces: make the policy read the view %s"
              .formatted(outside.getFirst(), old, table));
    }
  }

  /** Copies a table's settings, and those of its policies that the definition has not created. */
  void copy(String table) throws SQLException {
    String old = table + "_g" + from.generation();
    String next = table + "_g" + to.generation();
    List<Policy> existing = read(old).stream().map(this::translate).toList();
    List<Policy> defined = read(next);
    if (isEnabled(db, old)) {
      requireSameOrNewVersion(old, existing, defined);
      Dialect.execute(db, "ALTER TABLE " + next + " ENABLE ROW LEVEL SECURITY");
    }
    if (PostgresSchema.holds(db, old, "relforcerowsecurity")) {
      Dialect.execute(db, "ALTER TABLE " + next + " FORCE ROW LEVEL SECURITY");
    }
    for (Policy policy : existing) {
      if (defined.stream().noneMatch(own -> own.name.equals(policy.name))) {
        Tables.execute(
            db,
            "CREATE POLICY %s ON %s %s%s"
                .formatted(policy.name, next, policy.scope, policy.conditions),
            """
            the policy %s on %s does not fit the new tables, so change it, or create a policy of \
            that name in the projection's schema\
            """
                .formatted(policy.name, old));
        if (policy.isPermissive && !defined.isEmpty() && from.version() != to.version()) {
          undeclared.add(policy.name + " on " + next);
        }
      }
    }
  }

  /** The catalog does not say whether an administrator or the previous version created a policy. */
  void warnAboutUndeclared() {
    if (!undeclared.isEmpty()) {
      System.getLogger(Projector.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "The rebuild keeps the policies "
                  + undeclared
                  + ", which the projection's schema does not create; drop them if they are obsolete");
    }
  }

  /** Within one version, a difference may be an administrator's restriction. */
  private void requireSameOrNewVersion(String old, List<Policy> existing, List<Policy> defined) {
    for (Policy policy : defined) {
      if (from.version() == to.version() && !existing.contains(policy)) {
        throw new ProjectionException(
            """
            the policy %s in the schema of projection %s is missing or different on %s: make them \
            equal, or increase the projection's version to apply the schema's policy\
            """
                .formatted(policy.name, from.projection(), old));
      }
    }
  }

  private List<Policy> read(String table) throws SQLException {
    return Database.query(
        db,
        POLICIES,
        row -> new Policy(row.getString(1), row.getBoolean(2), row.getString(3), row.getString(4)),
        table);
  }

  private Policy translate(Policy policy) {
    String name = policy.name;
    String conditions = policy.conditions;
    for (String table : oldTables) {
      String old = table + "_g" + from.generation();
      String next = table + "_g" + to.generation();
      // The definition may name a policy after its table, as in {sales}_tenant.
      name = name.replaceAll(old + "(?!\\d)", next);
      conditions =
          TOKEN
              .matcher(conditions)
              .replaceAll(token -> Matcher.quoteReplacement(rename(token.group(), old, next)));
    }
    return new Policy(name, policy.isPermissive, policy.scope, conditions);
  }

  /** PostgreSQL appends a number to make an alias for a table that occurs twice. */
  private static String rename(String token, String old, String next) {
    boolean namesTable = token.matches(old + "(_\\d+)?|'" + old + "'::regclass");
    return namesTable ? token.replace(old, next) : token;
  }
}
