package dev.trimaran.events.toolkit.projection;

/**
 * The subset of streams that one worker handles. Each stream belongs to exactly one partition.
 *
 * @param number the zero-based index of this partition
 * @param of the total number of partitions
 */
record Partition(int number, int of) {

  /** The maximum number of partitions of a projection. */
  static final int MAX_PARTITIONS = 64;

  static final Partition ALL = new Partition(0, 1);

  /** Returns the partition that a stream belongs to. */
  static Partition of(String stream, int parts) {
    int hash = stream.hashCode(); // the JDK specifies this hash, so it never changes
    return new Partition(Math.floorMod(hash ^ (hash >>> 16), parts), parts);
  }

  boolean contains(String stream) {
    return of == 1 || of(stream, of).number == number;
  }
}
