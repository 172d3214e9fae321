package dev.trimaran.cli.migration.job;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of an import and of its final comparison. Only the first few differences and skipped
 * items are kept, so the report's size is limited. This class is thread-safe.
 */
public final class ImportReport {

  /** How many differences, and how many skipped items, are listed. All of them are counted. */
  static final int MAX_LISTED = 10;

  private static final int MAX_NAME_BYTES = 200;

  private final Map<String, Object> facts = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private Findings skipped = new Findings();
  private Findings differences = new Findings();
  private boolean isCompared;

  private static final class Findings {
    private final List<String> first = new ArrayList<>();
    private long count;

    void add(String name, String reason) {
      if (count++ < MAX_LISTED) {
        first.add(name + ": " + reason);
      }
    }

    void print(PrintStream out, String title) {
      if (count > 0) {
        out.printf(Locale.ROOT, "%s (%,d):%n", title, count);
        first.forEach(line -> out.println("  " + line));
      }
      if (count > first.size()) {
        out.printf(Locale.ROOT, "  and %,d more%n", count - first.size());
      }
    }

    Map<String, Object> data() {
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("count", count);
      data.put("first", first);
      return data;
    }
  }

  /**
   * Adds to a counter.
   *
   * @param name the JSON field, such as {@code keys_written}; text output has spaces for
   *     underscores
   */
  public synchronized void count(String name, long amount) {
    facts.merge(name, amount, (old, _) -> (Long) old + amount);
  }

  /** Sets a field that is not a counter. The value is a string, number, boolean, list or map. */
  public synchronized void put(String name, Object value) {
    facts.put(name, value);
  }

  /** Adds a sentence that the user should read before relying on the target. */
  public synchronized void note(String text) {
    notes.add(text);
  }

  /** Records data that was left out because of {@code --skip-unsupported}. */
  public synchronized void skipped(String name, String reason) {
    skipped.add(name, reason);
  }

  /** Records a difference that the final comparison found. */
  public synchronized void difference(String name, String reason) {
    differences.add(name, reason);
  }

  /**
   * Records that the final comparison has examined more items. A report without this call, such as
   * the result of {@code --translate}, does not claim that both sides are equal.
   *
   * @param unit the plural name of the items, such as "keys"
   */
  public synchronized void compared(String unit, long amount) {
    isCompared = true;
    count(unit + "_compared", amount);
  }

  /** Discards the findings of a comparison that must be repeated, including the skipped items. */
  public synchronized void discardComparison() {
    facts.keySet().removeIf(name -> name.endsWith("_compared"));
    skipped = new Findings();
    differences = new Findings();
    isCompared = false;
  }

  public synchronized long differenceCount() {
    return differences.count;
  }

  synchronized boolean isEqual() {
    return isCompared && differences.count == 0;
  }

  /** Returns a binary name in quotes, with escapes for bytes that are not printable text. */
  public static String quote(byte[] name) {
    byte[] start = Arrays.copyOf(name, Math.min(name.length, MAX_NAME_BYTES));
    String text = new String(start, UTF_8);
    if (text.chars().anyMatch(c -> c == 0xFFFD || c == '\\' || Character.isISOControl(c))) {
      StringBuilder escaped = new StringBuilder();
      for (byte b : start) {
        escaped.append(
            b >= ' ' && b <= '~' && b != '\\'
                ? Character.toString(b)
                : String.format(Locale.ROOT, "\\x%02x", b));
      }
      text = escaped.toString();
    }
    return '"' + text + (start.length < name.length ? "\"..." : "\"");
  }

  synchronized Map<String, Object> data() {
    Map<String, Object> data = new LinkedHashMap<>(facts);
    if (isCompared) {
      data.put("equal", isEqual());
      data.put("differences", differences.data());
      data.put("skipped", skipped.data());
    }
    data.put("notes", notes);
    return data;
  }

  synchronized void print(PrintStream out) {
    int width = facts.keySet().stream().mapToInt(String::length).max().orElse(0) + 2;
    facts.forEach((name, value) ->
        out.println(name.replace('_', ' ') + " ".repeat(width - name.length()) + value));
    skipped.print(out, "skipped");
    differences.print(out, "differences");
    notes.forEach(note -> out.println("note: " + note));
    if (isEqual()) {
      out.println(
          "complete: the source and the target are equal"
              + (skipped.count > 0 ? ", except for the skipped data" : ""));
    }
  }
}
