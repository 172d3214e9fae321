package dev.trimaran.operations.importer.events;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A position in {@code $all}. In KurrentDB both numbers are byte offsets, and the events of one
 * transaction share the commit position. In Trimaran both are the event's number, starting at 1.
 */
record LogPosition(long commit, long prepare) {

  /** The position before all events, including an event at offset 0. */
  static final LogPosition START = new LogPosition(0, -1);

  private static final Pattern TEXT =
      Pattern.compile("(?i)(\\d{1,18})|C:(\\d{1,18})/P:(\\d{1,18})");

  private static final Comparator<LogPosition> ORDER =
      Comparator.comparingLong(LogPosition::commit).thenComparingLong(LogPosition::prepare);

  static LogPosition of(long both) {
    return new LogPosition(both, both);
  }

  /** Parses {@code C:commit/P:prepare}, or a single number that stands for both. */
  static Optional<LogPosition> parse(String text) {
    Matcher match = TEXT.matcher(text);
    if (!match.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        match.group(1) != null
            ? of(Long.parseLong(text))
            : new LogPosition(Long.parseLong(match.group(2)), Long.parseLong(match.group(3))));
  }

  /** Returns the greatest position before this one. There need not be an event at it. */
  LogPosition previous() {
    return new LogPosition(commit, prepare - 1);
  }

  boolean isAfter(LogPosition other) {
    return ORDER.compare(this, other) > 0;
  }

  @Override
  public String toString() {
    return "C:" + commit + "/P:" + prepare;
  }
}
