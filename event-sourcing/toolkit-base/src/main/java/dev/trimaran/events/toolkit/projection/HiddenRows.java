package dev.trimaran.events.toolkit.projection;

import static java.util.stream.Collectors.joining;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Detects that PostgreSQL's row-level security can hide rows of a read model from the current role.
 * An {@code UPDATE} or {@code DELETE} skips a hidden row without an error.
 *
 * <p>The policies admit every row if they hold without their terms that read the row. For example,
 * {@code tenant = current_user OR current_user = 'app'} admits every row for the role {@code app}.
 *
 * <p>Above {@code READ COMMITTED}, the policies are read from the batch's snapshot. One batch can
 * then miss a change to the policies of a table that already has row-level security.
 */
final class HiddenRows {

  /** The policies for each command that the role may run. No policy means no rows. */
  private static final String POLICIES =
      """
      SELECT command, coalesce(polpermissive, true), coalesce(pg_get_expr(polqual, t), 'false'),
        (SELECT string_agg(attname, ' ') FROM pg_attribute WHERE attrelid = t)
      FROM to_regclass(?) t
      CROSS JOIN (VALUES ('SELECT', 'r'), ('UPDATE', 'w'), ('DELETE', 'd')) commands (command, code)
      LEFT JOIN pg_policy ON polrelid = t AND polcmd::text IN ('*', code) AND polqual IS NOT NULL
        AND EXISTS (SELECT FROM unnest(polroles) r WHERE r = 0 OR pg_has_role(r, 'USAGE'))
      WHERE row_security_active(t) AND CASE command WHEN 'DELETE' THEN has_table_privilege(t, command)
        ELSE has_any_column_privilege(t, command) END\
      """;

  private record Policy(String command, boolean isPermissive, String condition) {}

  private HiddenRows() {}

  /**
   * Returns two statements. The first locks the tables, so that their policies cannot change until
   * the transaction ends. The second lists the tables whose policies apply to this role. Both
   * ignore a table that has been dropped.
   */
  static String lockAndListSecured(List<String> tables) {
    String lock =
        "IF has_table_privilege(to_regclass('%1$s'), 'SELECT') THEN"
            + " LOCK ONLY %1$s IN ACCESS SHARE MODE; END IF;";
    return """
    DO $do$ BEGIN %s END $do$;
    SELECT t FROM unnest(ARRAY['%s']) t WHERE row_security_active(to_regclass(t))\
    """
        .formatted(
            tables.stream().map(lock::formatted).collect(joining(" ")),
            String.join("', '", tables));
  }

  /**
   * Returns whether one of the commands might skip a row of the table. If so, the caller must roll
   * back the transaction.
   */
  static boolean arePossible(Connection db, String table, List<String> commands)
      throws SQLException {
    List<Policy> policies =
        Database.query(
            db,
            POLICIES,
            row ->
                new Policy(
                    row.getString(1),
                    row.getBoolean(2),
                    withoutRow(row.getString(3), List.of(row.getString(4).split(" ")))),
            table);
    var admitsAll = new StringJoiner(") AND (", "SELECT (", ")").add("true");
    for (String command : commands) {
      List<Policy> own = policies.stream().filter(each -> each.command.equals(command)).toList();
      if (!own.isEmpty()) {
        var permissive = new StringJoiner(" OR ").add("false");
        own.forEach(each -> (each.isPermissive ? permissive : admitsAll).add(each.condition));
        admitsAll.add(permissive.toString());
      }
    }
    // A prepared statement would mistake the operator ? of jsonb for a parameter.
    try (var statement = db.createStatement();
        var result = statement.executeQuery(admitsAll.toString())) {
      return !(result.next() && result.getBoolean(1));
    } catch (SQLException e) {
      if (Dialect.isTransient(e)) {
        throw e;
      }
      return true; // For example, a policy reads a setting that this session does not have.
    }
  }

  /** Replaces each operand of {@code OR} that names a column with {@code false}. */
  private static String withoutRow(String condition, List<String> columns) {
    String code = SqlText.withoutQuotes(condition);
    List<String> operands = new ArrayList<>();
    int start = 1; // PostgreSQL prints (a OR b OR c), always with the parentheses.
    for (int at = 0, depth = 0; code.startsWith("(") && at < code.length(); at++) {
      if (code.charAt(at) == '(') {
        depth++;
      } else if (code.charAt(at) == ')') {
        depth--;
      } else if (depth == 1 && code.startsWith(" OR ", at)) {
        operands.add(condition.substring(start, at));
        start = at + " OR ".length();
      }
    }
    if (operands.isEmpty()) {
      // A type or a function can have a column's name, as in 'app'::name.
      String names = SqlText.withoutLiterals(condition).replaceAll("::\\w+|\\w+\\(", " ");
      List<String> words = List.of(names.split("(?U)\\W+"));
      return words.stream().anyMatch(columns::contains) ? "false" : condition;
    }
    operands.add(condition.substring(start, condition.length() - 1));
    return operands.stream().map(each -> withoutRow(each, columns)).collect(joining(" OR "));
  }
}
