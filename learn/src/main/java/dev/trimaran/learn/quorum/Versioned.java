package dev.trimaran.learn.quorum;

/**
 * A value with its version. The last writer wins: the larger timestamp, and then the larger name.
 *
 * @param timestamp by the writer's clock
 */
public record Versioned(String value, long timestamp, String writer) {

  /** Older than every write. */
  public static final Versioned NONE = new Versioned("", Long.MIN_VALUE, "");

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
