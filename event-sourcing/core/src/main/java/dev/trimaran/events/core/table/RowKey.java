package dev.trimaran.events.core.table;

/**
 * The key of a row: the 128-bit hash of a name, and a non-negative number that orders the rows of
 * that name.
 */
public record RowKey(long high, long low, long number) implements Comparable<RowKey> {

  RowKey withNumber(long newNumber) {
    return new RowKey(high, low, newNumber);
  }

  boolean hasSameName(RowKey other) {
    return high == other.high && low == other.low;
  }

  @Override
  public int compareTo(RowKey other) {
    if (high != other.high) {
      return Long.compare(high, other.high);
    }
    return low == other.low ? Long.compare(number, other.number) : Long.compare(low, other.low);
  }
}
