package dev.trimaran.events.core.index;

import java.util.Arrays;

/**
 * A chained hash table that finds the events of a stream in an {@link OpenSegment}. Its key is the
 * hash of the stream name and a group of 64 revisions, so its size does not depend on the number of
 * streams. Clients choose stream names and therefore control the hashes. Many names in one bucket
 * would slow down reads (hash flooding). To prevent this, the bucket also depends on a secret that
 * clients do not know.
 */
final class StreamTable {

  private static final int GROUP_BITS = 6;
  private static final int NONE = -1;

  private final long secret;
  private final Column hashes = new Column();
  private final Column revisions = new Column();

  /** For each event, the offset of the previous event in its bucket, or {@link #NONE}. */
  private final Column previous = new Column();

  /** For each bucket, the offset of its latest event, or {@link #NONE}. */
  private final int[] buckets;

  /**
   * Creates an empty table.
   *
   * @param secret any number that clients do not know
   */
  StreamTable(int capacity, long secret) {
    this.secret = secret | 1;
    this.buckets = new int[Math.max(2, Integer.highestOneBit(capacity) / 2)];
    Arrays.fill(buckets, NONE);
  }

  /** Adds the event at the next offset. */
  void add(long hash, long revision) {
    int bucket = bucket(hash, revision >>> GROUP_BITS);
    previous.add(buckets[bucket]);
    buckets[bucket] = hashes.size();
    hashes.add(hash);
    revisions.add(revision);
  }

  void find(long hash, long first, Candidates into) {
    for (long group = into.low() >>> GROUP_BITS; group <= into.high() >>> GROUP_BITS; group++) {
      for (int at = buckets[bucket(hash, group)]; at != NONE; at = (int) previous.get(at)) {
        long revision = revision(at);
        boolean isWanted = revision >= into.low() && revision <= into.high();
        if (isWanted && revision >>> GROUP_BITS == group && hash(at) == hash) {
          into.add(revision, first + at);
        }
      }
    }
  }

  long hash(int offset) {
    return hashes.get(offset);
  }

  long revision(int offset) {
    return revisions.get(offset);
  }

  long heapBytes() {
    return hashes.heapBytes()
        + revisions.heapBytes()
        + previous.heapBytes()
        + (long) buckets.length * Integer.BYTES;
  }

  /** Returns all offsets, sorted by hash, then by revision, and then by offset. */
  int[] sorted() {
    // Unless hashes collide, it is enough to sort by most of the hash and the offset.
    long[] keys = new long[hashes.size()];
    Arrays.setAll(keys, offset -> hash(offset) & ~0xffffL | offset);
    Arrays.sort(keys);
    int[] offsets = new int[keys.length];
    Arrays.setAll(offsets, i -> (char) keys[i]);
    for (int i = 1; i < offsets.length; i++) {
      if (compare(offsets[i - 1], offsets[i]) > 0) {
        return Arrays.stream(offsets)
            .boxed()
            .sorted(this::compare)
            .mapToInt(offset -> offset)
            .toArray();
      }
    }
    return offsets;
  }

  private int compare(int offset, int other) {
    int byHash = Long.compare(hash(offset), hash(other));
    return byHash != 0 ? byHash : Long.compare(revision(offset), revision(other));
  }

  /**
   * Returns the high bits of the product of the key and a secret odd multiplier. For a random
   * multiplier, two different keys select the same bucket with a probability of at most {@code 2 /
   * buckets.length} (Dietzfelbinger et al., "A reliable randomized algorithm for the closest-pair
   * problem", 1997).
   */
  int bucket(long hash, long group) {
    return (int) (((hash + group) * secret) >>> (Long.numberOfLeadingZeros(buckets.length) + 1));
  }
}
