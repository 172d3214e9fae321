package dev.trimaran.learn.quorum;

/**
 * A value with its version. Conflicts are resolved by "last writer wins": the value with the larger
 * timestamp wins. If the timestamps are equal, the value whose writer name sorts last wins.
 *
 * @param timestamp the time of the write, according to the writer's clock
 */
public record Versioned(String value, long timestamp, String writer) {

  /** The absence of a value, which is older than every write. */
  public static final Versioned NONE = new Versioned("", Long.MIN_VALUE, "");

  /** Returns whether this value wins over {@code other}. */
  public boolean isNewerThan(Versioned other) {
    return timestamp != other.timestamp
        ? timestamp > other.timestamp
        : writer.compareTo(other.writer) > 0;
  }

  @Override
  public String toString() {
    return equals(NONE) ? "nothing" : value + "@" + timestamp + writer;
  }
}
