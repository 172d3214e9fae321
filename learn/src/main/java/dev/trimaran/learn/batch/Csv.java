package dev.trimaran.learn.batch;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats CSV rows (RFC 4180) that are safe to open in a spreadsheet. */
public final class Csv {

  /**
   * The places where a spreadsheet would start a formula. In many locales, a semicolon starts a new
   * cell.
   */
  private static final Pattern FORMULA = Pattern.compile("(^|;)(?=[\\s\"]*[=+@-])");

  private Csv() {}

  public static String row(List<?> cells) {
    return cells.stream().map(cell -> cell(String.valueOf(cell))).collect(Collectors.joining(","));
  }

  /** Students choose the names of their directories and the messages of their exceptions. */
  private static String cell(String value) {
    String text = FORMULA.matcher(value.replaceAll("\\p{Cc}", " ")).replaceAll("$1'");
    boolean plain = text.chars().noneMatch(c -> c == ',' || c == ';' || c == '"');
    return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }
}
