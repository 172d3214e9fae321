package dev.trimaran.events.toolkit.projection;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lexical analysis of the SQL syntax common to SQLite, H2 and PostgreSQL. To find a keyword,
 * semicolon or parameter, callers search a masked copy of the text. In that copy, comments and
 * literals are replaced with spaces, so all remaining characters keep their indexes.
 */
final class SqlText {

  /** Comments, string literals (plain, with escapes, dollar-quoted) and quoted identifiers. */
  static final Pattern OPAQUE =
      Pattern.compile(
          """
          --[^\\r\\n]* | /\\*.*?\\*/
          | (?<!\\w)[Ee]'(?:[^'\\\\]++|\\\\.|'')*+' | '[^']*+'
          | (?<![\\w:$])(\\$\\w*\\$).*?\\1
          | "[^"]*+" | `[^`]*+`
          """,
          Pattern.COMMENTS | Pattern.DOTALL);

  /** The start of a SQLite trigger, whose body contains semicolons. */
  private static final Pattern TRIGGER_BODY =
      pattern("^\\s*CREATE\\s+(?:TEMP\\w*\\s+)?TRIGGER\\b[^;]*\\bBEGIN\\b");

  private static final Pattern TRIGGER_END = pattern(";\\s*END\\s*$");

  private static final char NO_BREAK_SPACE = 0xA0;

  private SqlText() {}

  /** Compiles a case-insensitive pattern with Unicode character classes. */
  static Pattern pattern(String regex) {
    return Pattern.compile(regex, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CHARACTER_CLASS);
  }

  /**
   * Returns the SQL text with comments and string literals replaced by spaces. Quoted identifiers
   * are kept.
   */
  static String withoutLiterals(String sql) {
    return masked(sql, "\"`");
  }

  /**
   * Returns the SQL text with comments, string literals and quoted identifiers replaced by spaces.
   */
  static String withoutQuotes(String sql) {
    return masked(sql, "");
  }

  private static String masked(String sql, String keptQuotes) {
    var result = new StringBuilder(sql);
    for (Matcher token = OPAQUE.matcher(sql); token.find(); ) {
      if (keptQuotes.indexOf(sql.charAt(token.start())) < 0) {
        result.replace(token.start(), token.end(), " ".repeat(token.end() - token.start()));
      }
    }
    return result.toString();
  }

  /**
   * Replaces no-break spaces outside quotes with ordinary spaces. No-break spaces appear in SQL
   * that was copied from a web page.
   */
  private static String withPlainSpaces(String sql) {
    String code = withoutQuotes(sql);
    var result = new StringBuilder(sql);
    for (int at = code.indexOf(NO_BREAK_SPACE);
        at >= 0;
        at = code.indexOf(NO_BREAK_SPACE, at + 1)) {
      result.setCharAt(at, ' ');
    }
    return result.toString();
  }

  /** Splits a script into its statements, without their semicolons and leading comments. */
  static List<String> statements(String text) {
    String script = withPlainSpaces(text);
    String code = withoutQuotes(script) + ";";
    List<String> found = new ArrayList<>();
    int start = 0;
    for (int end = code.indexOf(';'); end >= 0; end = code.indexOf(';', end + 1)) {
      String statement = code.substring(start, end);
      boolean inTrigger =
          TRIGGER_BODY.matcher(statement).find() && !TRIGGER_END.matcher(statement).find();
      if (!inTrigger || end == script.length()) {
        if (!statement.isBlank()) {
          found.add(script.substring(end - statement.stripLeading().length(), end).strip());
        }
        start = end + 1;
      }
    }
    return found;
  }
}
