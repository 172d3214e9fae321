package dev.trimaran.cache.node.lua;

import java.util.function.LongPredicate;

/**
 * The memory of all Lua states of a cache, outside the heap: counts it, and refuses what passes the
 * limit. Lua 5.1 does not collect before it fails, so garbage counts too.
 */
final class LuaMemory {

  private long maxBytes = Long.MAX_VALUE;
  private long usedBytes;
  private final LongPredicate hasHeap;

  /**
   * @param hasHeap whether the heap has room for an array of so many bytes
   */
  LuaMemory(LongPredicate hasHeap) {
    this.hasHeap = hasHeap;
  }

  long maxBytes() {
    return maxBytes;
  }

  void maxBytes(long bytes) {
    maxBytes = bytes;
  }

  boolean hasRoom(long more) {
    return more <= maxBytes - usedBytes;
  }

  /** Whether a function in Java may hold a copy or a result of so many bytes. */
  boolean mayHold(long bytes) {
    return bytes <= Math.min(maxBytes, Integer.MAX_VALUE - 8) && hasHeap.test(bytes);
  }

  void add(long bytes) {
    usedBytes += bytes;
  }
}
