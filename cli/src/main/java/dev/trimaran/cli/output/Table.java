package dev.trimaran.cli.output;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A text table with left-aligned columns separated by two spaces. */
public final class Table {

  private final List<List<String>> rows = new ArrayList<>();

  /** Creates a table with the given column headings. */
  public Table(String... titles) {
    rows.add(List.of(titles));
  }

  public Table row(Object... cells) {
    rows.add(Arrays.stream(cells).map(String::valueOf).toList());
    return this;
  }

  /** Replaces an empty cell with a dash, so that scripts can split the row at spaces. */
  public static String orDash(String cell) {
    return cell.isEmpty() ? "-" : cell;
  }

  public void print(PrintStream out) {
    int[] widths = new int[rows.getFirst().size()];
    for (List<String> row : rows) {
      for (int i = 0; i < widths.length; i++) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < widths.length; i++) {
        line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length() + 2));
      }
      out.println(line.toString().stripTrailing());
    }
  }
}
