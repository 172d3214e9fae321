package dev.trimaran.operations.importer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.failure.TrimaranException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of an import and of its final comparison. Only the first few differences and skipped
 * items are kept, so the report's size is limited. This class is thread-safe.
 */
public final class ImportReport {

  /** How many differences, and how many skipped items, are listed. All of them are counted. */
  private static final int MAX_LISTED = 10;

  private static final int MAX_NAME_BYTES = 200;

  private final Map<String, Object> facts = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private Findings skipped = Findings.NONE;
  private Findings differences = Findings.NONE;
  private boolean isCompared;

  /** The number of differences or skipped items, and descriptions of the first few. */
  public record Findings(long count, List<String> first) {

    private static final Findings NONE = new Findings(0, List.of());

    private Findings plus(String name, String reason) {
      return new Findings(
          count + 1,
          count < MAX_LISTED
              ? Stream.concat(first.stream(), Stream.of(name + ": " + reason)).toList()
              : first);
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
    skipped = skipped.plus(name, reason);
  }

  /** Records a difference that the final comparison found. */
  public synchronized void difference(String name, String reason) {
    differences = differences.plus(name, reason);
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
    skipped = Findings.NONE;
    differences = Findings.NONE;
    isCompared = false;
  }

  /** Returns the counters and the other fields, in the order in which they were added. */
  public synchronized Map<String, Object> facts() {
    return new LinkedHashMap<>(facts);
  }

  public synchronized List<String> notes() {
    return List.copyOf(notes);
  }

  public synchronized Findings skippedItems() {
    return skipped;
  }

  public synchronized Findings differences() {
    return differences;
  }

  public synchronized boolean isCompared() {
    return isCompared;
  }

  /** Returns whether both sides were compared and are equal, except for the skipped items. */
  public synchronized boolean isEqual() {
    return isCompared && differences.count == 0;
  }

  /** Throws a {@link TrimaranException} if the comparison found differences. */
  public void requireNoDifferences() {
    if (differences().count() > 0) {
      throw TrimaranException.failed(
          "DIFFERENT",
          "the source and the target differ",
          "stop all writers of both sides and run the same command again; while the source is in"
              + " use, add --follow");
    }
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
}
