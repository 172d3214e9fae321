package dev.trimaran.events.toolkit.projection;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds and resolves the table names in a projection's SQL. Each rebuild creates a new set of
 * tables, called a <em>generation</em>. A name in braces, such as {@code {balances}}, refers to the
 * table of the generation being written, such as {@code balances_g2}. Like other SQL identifiers,
 * these names are case-insensitive.
 */
final class TableNames {

  /**
   * The maximum length of a table name. It leaves room for the generation suffix within
   * PostgreSQL's limit of 63 bytes.
   */
  static final int MAX_LENGTH = 50;

  private static final String BRACES = "\\{\\s*(?<name>\\w+)\\s*}";
  private static final String IF_NOT_EXISTS = "IF\\s+NOT\\s+EXISTS\\b\\s*";
  private static final String CREATE_TABLE =
      "\\bCREATE\\s+(?:(?:UNLOGGED|MEMORY|CACHED|VIRTUAL)\\s+)?TABLE\\b\\s*+(?:"
          + IF_NOT_EXISTS
          + ")?+";

  /**
   * Matches a name in braces, including any quotes directly around the braces. The quotes are
   * replaced too, so that quoted and unquoted uses name the same table.
   */
  private static final Pattern PLACEHOLDER = SqlText.pattern("([\"`]?)" + BRACES + "\\1");

  private static final Pattern CREATED_TABLE =
      SqlText.pattern(CREATE_TABLE + "[\"`]?" + BRACES + "(?!\\w)");

  /**
   * Matches a {@code CREATE TABLE} statement whose table name is not in braces. Also matches {@code
   * CREATE TRIGGER IF NOT EXISTS} with a name that is not in braces: during a rebuild that trigger
   * would already exist, so none would be created for the new tables.
   */
  private static final Pattern SHARED_OBJECT =
      SqlText.pattern(
          "(?:"
              + CREATE_TABLE
              + "|\\bCREATE\\s+TRIGGER\\s+"
              + IF_NOT_EXISTS
              + ")([^\\s({]++)(?!\\{)");

  private static final Pattern SEQUENCE =
      SqlText.pattern("\\bCREATE\\s+SEQUENCE\\s+(?:" + IF_NOT_EXISTS + ")?+([^\\s;]+)");

  private static final Pattern INDEX =
      SqlText.pattern(
          "CREATE\\s+(?:UNIQUE\\s+)?INDEX\\s+(?:" + IF_NOT_EXISTS + ")?+(?!ON\\s)(\\S+)\\s+ON\\b");

  private static final Pattern TABLE_WITHOUT_BRACES =
      SqlText.pattern(
          "\\b(?:INTO|UPDATE(?:\\s+OR\\s+\\w+)?|(?<!DISTINCT\\s)FROM|JOIN|TRUNCATE(?:\\s+TABLE)?)\\s+"
              + "(?=(?:(?:public|main)\\.)?[\"`\\[]?(\\w++)(?![.{]))");

  /** Matches string literals that can contain the name of a table or sequence rather than data. */
  private static final Pattern NAME_LITERAL =
      SqlText.pattern(
          "\\b(?:nextval|currval|setval|pg_get_serial_sequence|to_regclass)\\s*\\(\\s*'[^']*'"
              + "|'[\\w{}.]*'\\s*::\\s*regclass|[,(]\\s*content\\s*=\\s*'[\\w{}]*'|(\\$\\w*\\$)(?s:.*?)\\1");

  private TableNames() {}

  /** Returns the names in braces of the tables that a schema creates, in order. */
  static List<String> createdTables(List<String> schema) {
    return find(CREATED_TABLE, schema);
  }

  /**
   * Returns the names of the tables and triggers that a schema creates without braces. All
   * generations would share those objects.
   */
  static List<String> sharedObjects(List<String> schema) {
    return find(SHARED_OBJECT, schema);
  }

  /** Returns the names of the indexes that a schema creates. */
  static List<String> indexes(List<String> schema) {
    return find(INDEX, schema);
  }

  /** Returns the names of the sequences that a schema creates for each generation. */
  static List<String> sequences(List<String> schema) {
    return find(SEQUENCE, schema).stream()
        .filter(name -> mentions(name, createdTables(schema)))
        .toList();
  }

  private static List<String> find(Pattern pattern, List<String> statements) {
    return statements.stream()
        .flatMap(statement -> pattern.matcher(SqlText.withoutLiterals(statement)).results())
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }

  /**
   * Replaces each table name in braces with the physical name for a generation.
   *
   * @throws ProjectionException if the statement uses one of the tables without braces
   */
  static String physical(String sql, List<String> tables, int generation) {
    String code = SqlText.withoutLiterals(sql);
    for (Matcher bare = TABLE_WITHOUT_BRACES.matcher(code); bare.find(); ) {
      Optional<String> table = findIgnoringCase(tables, bare.group(1));
      if (table.isPresent()) {
        throw new ProjectionException(
            "write {%s} instead of %s in: %s; without braces, the name refers to the view for readers"
                .formatted(table.get(), table.get(), sql));
      }
    }
    var searched = new StringBuilder(code);
    NAME_LITERAL
        .matcher(sql)
        .results()
        .forEach(it -> searched.replace(it.start(), it.end(), it.group()));
    var result = new StringBuilder(sql);
    for (MatchResult found : PLACEHOLDER.matcher(searched).results().toList().reversed()) {
      findIgnoringCase(tables, found.group("name"))
          .ifPresent(
              table -> result.replace(found.start(), found.end(), table + "_g" + generation));
    }
    return result.toString();
  }

  /**
   * Checks that {@link #physical} has resolved every name in braces.
   *
   * @throws ProjectionException if an unresolved name remains
   */
  static void requireResolved(String physical, List<String> tables) {
    Matcher unresolved = PLACEHOLDER.matcher(SqlText.withoutQuotes(physical));
    if (unresolved.find()) {
      throw new ProjectionException(
          """
          %s is not one of the projection's tables %s in: %s; braces are only for permanent tables \
          that its schema creates with CREATE TABLE {name}, and a new table needs a new version and \
          a rebuild\
          """
              .formatted(unresolved.group(), tables, physical));
    }
  }

  /** Returns whether a name contains one of the tables in braces. */
  static boolean mentions(String name, List<String> tables) {
    return PLACEHOLDER
        .matcher(name)
        .results()
        .anyMatch(it -> findIgnoringCase(tables, it.group("name")).isPresent());
  }

  /** Finds a table by name, ignoring case, and returns it as spelled in the list. */
  static Optional<String> findIgnoringCase(List<String> tables, String name) {
    return tables.stream().filter(name::equalsIgnoreCase).findFirst();
  }
}
