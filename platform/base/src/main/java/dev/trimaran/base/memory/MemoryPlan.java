package dev.trimaran.base.memory;

import dev.trimaran.base.Checks;
import java.util.Set;

/**
 * The division of a node's memory into shares, in bytes. The heap that no share covers is for the
 * JVM's own objects and the garbage collector.
 *
 * @param workBytes the heap for work in progress that remains when all data shares are full
 * @param directBytes the limit for network buffers outside the heap
 */
public record MemoryPlan(
    long heapBytes,
    long kvBytes,
    long cacheBytes,
    long eventBytes,
    long workBytes,
    long directBytes) {

  /** The heap that the JVM and the libraries use in an idle node with one role. */
  private static final long BASE_BYTES = 24L << 20;

  private static final long BYTES_PER_FURTHER_ROLE = 8L << 20;

  /** The work share that the event store's data leaves free if it can: three largest appends. */
  private static final long AMPLE_WORK_BYTES = 96L << 20;

  private static final long MIN_WORK_BYTES = 8L << 20;
  private static final long MIN_DIRECT_BYTES = 16L << 20;

  /**
   * Divides a heap.
   *
   * @param data the purposes of kind {@code DATA} of the node's roles
   */
  public static MemoryPlan of(long heapBytes, Set<Purpose> data) {
    Checks.argument(heapBytes > 0, "heapBytes must be positive");
    boolean isOneRole = data.size() <= 1;
    long kv = data.contains(Purpose.KV_DATA) ? heapBytes / (isOneRole ? 3 : 6) : 0;
    long cacheHeap = isOneRole ? heapBytes : heapBytes / 3 * 2;
    long cache = data.contains(Purpose.CACHE_DATA) ? without(BASE_BYTES, cacheHeap) / 4 * 3 : 0;
    long base = BASE_BYTES + BYTES_PER_FURTHER_ROLE * Math.max(0, data.size() - 1);
    long rest = Math.max(MIN_WORK_BYTES, without(base, heapBytes) / 16 * 15 - kv - cache);
    long events = 0;
    if (data.contains(Purpose.EVENT_DATA)) {
      long spare = rest - Math.max(AMPLE_WORK_BYTES, heapBytes / 10);
      events = Math.clamp(spare, rest / 4, rest / 3 * 2);
    }
    return new MemoryPlan(
        heapBytes,
        kv,
        cache,
        events,
        Math.max(MIN_WORK_BYTES, rest - events),
        Math.max(MIN_DIRECT_BYTES, heapBytes / 4));
  }

  /** Returns the sum of the shares for stored data. */
  public long dataBytes() {
    return kvBytes + cacheBytes + eventBytes;
  }

  long dataBytes(Purpose purpose) {
    return switch (purpose) {
      case KV_DATA -> kvBytes;
      case CACHE_DATA -> cacheBytes;
      case EVENT_DATA, EVENT_BUFFERS -> eventBytes;
      default -> throw new IllegalArgumentException(purpose + " is not stored data");
    };
  }

  private static long without(long reservedBytes, long bytes) {
    return Math.max(bytes - reservedBytes, bytes / 2);
  }
}
