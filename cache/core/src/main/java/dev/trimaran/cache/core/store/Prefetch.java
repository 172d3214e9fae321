package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.CollectionValue;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;

/**
 * Brings the memory that the next lookups need into the processor's caches: reads the index at all
 * their hashes, then the records. In a large store each of these reads waits for memory. Here none
 * depends on another, so they wait together.
 */
final class Prefetch {

  private static final int BATCH = 32;

  /** A line of the processor's caches. */
  private static final int LINE = 64;

  private final Entries entries;
  private final Records records;
  private final Hasher hasher;
  private final long[] hashes = new long[BATCH];

  /** Uses the results, so that the compiler does not remove the reads. */
  private long warmth;

  Prefetch(Entries entries, Hasher hasher) {
    this.entries = entries;
    this.records = entries.records;
    this.hasher = hasher;
  }

  void read(Arguments keys, int first, int step) {
    for (int next = first; next < keys.count(); next += step * BATCH) {
      readBatch(keys, next, step);
    }
  }

  void readMembers(Arguments key, Arguments members) {
    byte[] array = key.array();
    int offset = key.offset(0);
    int length = key.length(0);
    long hash = hasher.hash(array, offset, length);
    long place = entries.index(hash).find(array, offset, length, hash);
    CollectionValue collection =
        place == Keyspace.ABSENT || records.isInline(place)
            ? null
            : records.overflow(place).collection;
    warmth += collection == null ? 0 : collection.warm(members);
  }

  private void readBatch(Arguments keys, int first, int step) {
    long sum = 0;
    int count = 0;
    for (int i = first; i < keys.count() && count < BATCH; i += step) {
      long hash = hasher.hash(keys.array(), keys.offset(i), keys.length(i));
      hashes[count++] = hash;
      sum += entries.index(hash).warm(hash);
    }
    for (int i = 0; i < count; i++) {
      long place = entries.index(hashes[i]).likely(hashes[i]);
      if (place != Keyspace.ABSENT) {
        sum += begin(place);
      }
    }
    warmth += sum;
  }

  /** Reads header, key and the first bytes of the value. */
  private int begin(long place) {
    byte[] array = records.array(place);
    int at = Records.offset(place);
    int last = array.length - 1;
    return array[at] + array[Math.min(at + LINE, last)] + array[Math.min(at + 2 * LINE - 1, last)];
  }
}
