package dev.trimaran.events.core.stream;

/** The 128-bit hash of a stream name. The two halves are never both 0. */
public record StreamKey(long high, long low) implements Comparable<StreamKey> {

  public StreamKey {
    if (high == 0 && low == 0) {
      low = 1;
    }
  }

  @Override
  public int compareTo(StreamKey other) {
    return high == other.high ? Long.compare(low, other.low) : Long.compare(high, other.high);
  }
}
