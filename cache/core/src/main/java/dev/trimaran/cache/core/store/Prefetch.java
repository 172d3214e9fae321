package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Loads the memory that upcoming lookups will read into the CPU cache. The index slots of all keys
 * are loaded first, and then the records that hold the keys' entries. In a large store, each of
 * these reads is a CPU cache miss. Because the reads for different keys do not depend on each
 * other, the CPU can handle the misses in parallel.
 */
final class Prefetch {

  private static final int BATCH_SIZE = 32;

  /** The size of a CPU cache line. */
  private static final int CACHE_LINE_BYTES = 64;

  private final Entries entries;
  private final Records records;
  private final Hasher hasher;
  private final long[] hashes = new long[BATCH_SIZE];

  /** Accumulates the values read, so that the compiler cannot eliminate the reads. */
  private long sink;

  Prefetch(Entries entries, Hasher hasher) {
    this.entries = entries;
    this.records = entries.records;
    this.hasher = hasher;
  }

  void read(Arguments keys, int first, int step) {
    for (int next = first; next < keys.count(); next += step * BATCH_SIZE) {
      readBatch(keys, next, step);
    }
  }

  void readMembers(Arguments key, Arguments members) {
    byte[] array = key.array();
    int offset = key.offset(0);
    int length = key.length(0);
    long hash = hasher.hash(array, offset, length);
    long handle = entries.index(hash).find(array, offset, length, hash);
    CollectionValue collection =
        handle == Keyspace.ABSENT || records.isInline(handle)
            ? null
            : records.overflow(handle).collection;
    sink += collection == null ? 0 : collection.prefetch(members);
  }

  private void readBatch(Arguments keys, int first, int step) {
    long sum = 0;
    int count = 0;
    for (int i = first; i < keys.count() && count < BATCH_SIZE; i += step) {
      long hash = hasher.hash(keys.array(), keys.offset(i), keys.length(i));
      hashes[count++] = hash;
      sum += entries.index(hash).prefetch(hash);
    }
    for (int i = 0; i < count; i++) {
      long handle = entries.index(hashes[i]).findByTag(hashes[i]);
      if (handle != Keyspace.ABSENT) {
        sum += prefetchRecord(handle);
      }
    }
    sink += sum;
  }

  /** Prefetches a record's header, its key, and the start of its value. */
  private int prefetchRecord(long handle) {
    byte[] array = records.array(handle);
    int at = Records.offset(handle);
    int last = array.length - 1;
    return array[at]
        + array[Math.min(at + CACHE_LINE_BYTES, last)]
        + array[Math.min(at + 2 * CACHE_LINE_BYTES - 1, last)];
  }
}
