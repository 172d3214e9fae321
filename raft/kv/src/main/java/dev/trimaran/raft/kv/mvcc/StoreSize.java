package dev.trimaran.raft.kv.mvcc;

import dev.trimaran.base.memory.HeapSizes;
import java.util.concurrent.atomic.AtomicLong;

/** The memory of a store. Only the writer thread changes it, but any thread may read it. */
final class StoreSize {

  /** The header and alignment of an array, which {@link Version#OVERHEAD_BYTES} covers. */
  private static final int ARRAY_OVERHEAD_BYTES = 32;

  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong overheadBytes = new AtomicLong();
  private final AtomicLong freedBytes = new AtomicLong();

  long bytes() {
    return bytes.get();
  }

  long overheadBytes() {
    return overheadBytes.get();
  }

  long freedBytes() {
    return freedBytes.get();
  }

  void add(Version version) {
    bytes.addAndGet(version.bytes());
  }

  void free(Version version) {
    bytes.addAndGet(-version.bytes());
    freedBytes.addAndGet(version.bytes());
  }

  void addOverhead(long change) {
    if (change != 0) {
      overheadBytes.addAndGet(change);
    }
  }

  void clear() {
    freedBytes.addAndGet(bytes.getAndSet(0));
    overheadBytes.set(0);
  }

  /** Returns the unusable heap behind a key. Large values are split instead. */
  static long paddingBytes(byte[] key) {
    return Math.max(0, HeapSizes.ofArray(key.length) - key.length - ARRAY_OVERHEAD_BYTES);
  }
}
