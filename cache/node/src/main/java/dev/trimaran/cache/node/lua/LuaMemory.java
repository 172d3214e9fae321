package dev.trimaran.cache.node.lua;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Accounts for the off-heap memory of all Lua states of a cache.
 *
 * <p>The limit applies to live values, not to garbage. Lua 5.1 cannot collect garbage inside its
 * allocator, so the allocator lets usage grow to twice the limit. At the next point where a
 * collection is safe, {@link Lua} calls {@link #collectAndCheckRoom} to collect the garbage and
 * enforce the limit.
 */
final class LuaMemory {

  /** The minimum growth between two full collections is the memory limit divided by this number. */
  private static final int STEPS = 16;

  /** The copies that Java code makes of text, such as an error that it edits and encodes. */
  static final int TEXT_COPIES = 6;

  private final List<Runnable> releases = new ArrayList<>();
  private final LongPredicate hasHeap;
  private final Runnable collectAll;
  private long maxBytes = Long.MAX_VALUE;
  private long usedBytes;
  private boolean isUnlimited;

  /** The usage after the last full collection. */
  private long liveBytes;

  /**
   * Creates the accounting.
   *
   * @param hasHeap tests whether the heap has room for an array of the given size in bytes
   * @param collectAll runs a full collection in every Lua state
   */
  LuaMemory(LongPredicate hasHeap, Runnable collectAll) {
    this.hasHeap = hasHeap;
    this.collectAll = collectAll;
  }

  long maxBytes() {
    return maxBytes;
  }

  void maxBytes(long bytes) {
    maxBytes = bytes;
  }

  boolean hasRoom(long extra) {
    return extra <= maxBytes - usedBytes;
  }

  /**
   * Returns whether the allocator may grow a block by {@code extra} bytes to {@code size} bytes.
   */
  boolean mayAllocate(long size, long extra) {
    return size <= maxBytes && usedBytes + extra - maxBytes <= maxBytes;
  }

  /**
   * Returns the minimum growth, in bytes, between two full collections. Without this minimum, a
   * script that uses almost the whole limit would trigger a collection on every allocation.
   */
  long stepBytes() {
    return maxBytes / STEPS;
  }

  /**
   * Returns whether a collection is due. It is due if allocating {@code extra} bytes would roughly
   * double the usage since the last collection, or exceed the limit.
   */
  boolean needsCollection(long extra) {
    long live = Math.min(liveBytes, maxBytes);
    return usedBytes + extra - live > Math.clamp(maxBytes - live, stepBytes(), live + stepBytes());
  }

  /** Collects all garbage, and returns whether {@code extra} bytes then fit within the limit. */
  boolean collectAndCheckRoom(long extra) {
    long before;
    // One collection may not be enough. Each collection shrinks Lua's string concatenation buffer
    // and its string table by at most half.
    do {
      before = usedBytes;
      collectAll.run();
    } while (!hasRoom(extra) && before - usedBytes > stepBytes() / 2);
    return hasRoom(extra);
  }

  /** Records the end of a full collection. */
  void collected() {
    liveBytes = usedBytes;
  }

  /** Returns whether a host function may allocate this many Java arrays of the given size. */
  boolean mayHold(long bytes, int copies) {
    return bytes <= Math.min(maxBytes, Integer.MAX_VALUE - 8)
        && (isUnlimited || hasHeap.test(copies * bytes));
  }

  void add(long bytes) {
    usedBytes += bytes;
  }

  void withoutLimits(Runnable work) {
    long limit = maxBytes;
    maxBytes = Long.MAX_VALUE;
    isUnlimited = true;
    try {
      work.run();
    } finally {
      maxBytes = limit;
      isUnlimited = false;
    }
  }

  /** Schedules the release of a Java buffer for the end of the host function, even if it fails. */
  void releaseLater(Runnable release) {
    releases.add(release);
  }

  void releaseBuffers() {
    while (!releases.isEmpty()) {
      releases.removeLast().run();
    }
  }
}
