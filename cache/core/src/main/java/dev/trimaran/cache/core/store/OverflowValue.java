package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.model.Loan;
import dev.trimaran.cache.core.store.keyspace.CollectionValue;
import dev.trimaran.cache.core.store.packed.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a cache entry that are stored as a separate object: a long string, a collection, or
 * a long key. The rest of the entry is stored in a compact record; see {@link Records}.
 */
final class OverflowValue {

  private static final long SHALLOW_BYTES = 56;
  private static final byte[] NONE = new byte[0];

  /** The key, if it is longer than {@link Records#MAX_INLINE_KEY}. */
  byte @Nullable [] key;

  /** The length of the key, wherever it is stored. */
  int keyLength;

  /** The string, in the first {@code length} bytes. Empty if the value is a collection. */
  byte[] bytes = NONE;

  int length;

  /** The loan of {@link #bytes} to replies, or null. */
  private @Nullable Loan loan;

  @Nullable CollectionValue collection;

  /** The time at which the value becomes stale, or -1 if it has no soft TTL. */
  long softMs = -1;

  /** The size in bytes that the {@link MemoryTracker} currently counts for this value. */
  long accountedBytes;

  /** The size in bytes at which the store's listener is next notified that this value has grown. */
  long nextReportBytes;

  Loan lend() {
    if (loan == null) {
      loan = new Loan(bytes);
    }
    return loan;
  }

  /** Returns {@link #bytes}, which may then be modified or replaced. */
  byte[] recall() {
    if (loan != null) {
      loan.recall();
      loan = null;
    }
    return bytes;
  }

  /** Computes the current memory usage, in bytes. */
  long computeBytes(MemoryTracker memory) {
    long sum = SHALLOW_BYTES;
    if (key != null) {
      sum += memory.arrayBytes(key.length);
    }
    if (bytes.length > 0) {
      sum += memory.arrayBytes(bytes.length);
    }
    if (collection != null) {
      sum += collection.bytes() + collection.keyCopies() * Bytes.padded(keyLength);
    }
    return sum;
  }
}
