package dev.trimaran.cache.node.model;

import java.util.ArrayList;
import java.util.List;

/**
 * A rule for automatic snapshots ({@code save}). A snapshot is taken when at least {@code seconds}
 * have passed and at least {@code changes} changes have been made since the last snapshot.
 */
public record SavePoint(long seconds, long changes) {

  /** The Redis defaults. */
  public static final List<SavePoint> DEFAULT = parse("3600 1 300 100 60 10000");

  /**
   * Parses space-separated pairs of seconds and changes. A blank string yields an empty list.
   *
   * @throws IllegalArgumentException if the text is malformed
   */
  public static List<SavePoint> parse(String text) {
    List<SavePoint> points = new ArrayList<>();
    String[] words = text.isBlank() ? new String[0] : text.strip().split("\\s+");
    if (words.length % 2 != 0) {
      throw new IllegalArgumentException("save points must be pairs of seconds and changes");
    }
    for (int i = 0; i < words.length; i += 2) {
      long seconds = Long.parseLong(words[i]);
      long changes = Long.parseLong(words[i + 1]);
      if (seconds < 1 || changes < 0) {
        throw new IllegalArgumentException(
            "seconds must be at least 1, and changes must not be negative");
      }
      points.add(new SavePoint(seconds, changes));
    }
    return List.copyOf(points);
  }

  /** Formats save points in the form that {@link #parse} accepts. */
  public static String text(List<SavePoint> points) {
    return String.join(
        " ", points.stream().map(point -> point.seconds() + " " + point.changes()).toList());
  }
}
