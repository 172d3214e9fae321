package dev.trimaran.cache.core.store;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Loads the memory that upcoming lookups will read into the CPU cache. The index slots of all keys
 * are loaded first, then the records that hold the keys' entries, and then their collections. In a
 * large store, each of these reads is a CPU cache miss. Because the reads for different keys do not
 * depend on each other, the CPU can handle the misses in parallel. Each stage has a short loop of
 * its own, so that many of its reads fit into the CPU's window of pending instructions.
 */
final class Prefetch {

  private static final int BATCH_SIZE = 32;

  /** The size of a CPU cache line. */
  private static final int CACHE_LINE_BYTES = 64;

  private final Entries entries;
  private final Records records;
  private final Hasher hasher;

  /** The hashes of the keys, and later the handles of their entries. */
  private final long[] found = new long[BATCH_SIZE];

  /** For each handle in {@link #found}, the offset of its key in the request's array. */
  private final int[] offsets = new int[BATCH_SIZE];

  /** The range of {@link #found} that later lookups may use. */
  private int nextHint;

  private int hints;

  private final @Nullable OverflowValue[] overflows = new OverflowValue[BATCH_SIZE];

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
    int count = 0;
    for (int i = first; i < keys.count() && count < BATCH_SIZE; i += step) {
      found[count++] = hasher.hash(keys.array(), keys.offset(i), keys.length(i));
    }
    long sum = 0;
    for (int i = 0; i < count; i++) {
      sum += entries.index(found[i]).prefetch(found[i]);
    }
    nextHint = 0;
    hints = 0;
    for (int i = 0; i < count; i++) {
      offsets[hints] = keys.offset(first + i * step);
      found[hints] = entries.index(found[i]).findByTag(found[i]);
      hints += found[hints] == Keyspace.ABSENT ? 0 : 1;
    }
    for (int i = 0; i < hints; i++) {
      sum += prefetchRecord(found[i]);
    }
    sink += sum + prefetchCollections(hints);
  }

  /**
   * Returns the entry that was probably prefetched for the key at this offset, or {@code ABSENT}.
   * The entry exists, but the caller must compare its key.
   */
  long hint(int keyOffset) {
    while (nextHint < hints && offsets[nextHint] < keyOffset) {
      nextHint++;
    }
    return nextHint < hints && offsets[nextHint] == keyOffset ? found[nextHint] : Keyspace.ABSENT;
  }

  /** Must be called whenever a handle becomes invalid. */
  void forgetHints() {
    hints = 0;
  }

  /** Follows the references from the records to their collections' data, one level at a time. */
  private int prefetchCollections(int count) {
    int values = 0;
    for (int i = 0; i < count; i++) {
      if (!records.isInline(found[i])) {
        overflows[values++] = records.overflow(found[i]);
      }
    }
    int sum = 0;
    for (int level = 0; level < CollectionValue.PREFETCH_LEVELS; level++) {
      for (int i = 0; i < values; i++) {
        CollectionValue collection = requireNonNull(overflows[i]).collection;
        sum += collection == null ? 0 : collection.prefetchLevel(level);
      }
    }
    Arrays.fill(overflows, 0, values, null);
    return sum;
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
