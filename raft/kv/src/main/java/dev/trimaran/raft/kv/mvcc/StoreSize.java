package dev.trimaran.raft.kv.mvcc;

import java.util.concurrent.atomic.AtomicLong;

/** The memory of a store. Only the writer thread changes it, but any thread may read it. */
final class StoreSize {

  /** On a small heap, G1 gives an array of more than half this size whole regions of its own. */
  private static final int REGION_BYTES = 1 << 20;

  private static final int ARRAY_HEADER_BYTES = 16;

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
  static int paddingBytes(byte[] key) {
    int size = key.length + ARRAY_HEADER_BYTES;
    return size > REGION_BYTES / 2 ? Math.floorMod(-size, REGION_BYTES) : 0;
  }
}
