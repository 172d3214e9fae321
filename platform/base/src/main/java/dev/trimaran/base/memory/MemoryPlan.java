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

  /** What work and the event store need together in a node whose other stores are full. */
  private static final long ENOUGH_REST_BYTES = 64L << 20;

  private static final long MIN_WORK_BYTES = 8L << 20;
  private static final long MIN_DIRECT_BYTES = 16L << 20;

  /**
   * Divides a heap.
   *
   * @param data the purposes of kind {@code DATA} of the node's roles
   */
  public static MemoryPlan of(long heapBytes, Set<Purpose> data) {
    return of(heapBytes, data, heapBytes);
  }

  /**
   * Divides a heap, but gives the key-value store the share that it would have in a larger heap. So
   * does the cache, as far as enough remains for work.
   */
  public static MemoryPlan of(long heapBytes, Set<Purpose> data, long largerHeapBytes) {
    Checks.argument(heapBytes > 0, "heapBytes must be positive");
    long base = BASE_BYTES + BYTES_PER_FURTHER_ROLE * Math.max(0, data.size() - 1);
    long usable = without(base, heapBytes) / 16 * 15;
    long usualRest = usable - kvShare(heapBytes, data) - cacheShare(heapBytes, data);
    long kv = kvShare(largerHeapBytes, data);
    long cacheRoom = usable - kv - Math.min(usualRest, ENOUGH_REST_BYTES);
    long cache = Math.clamp(cacheRoom, 0, cacheShare(largerHeapBytes, data));
    long rest = Math.max(MIN_WORK_BYTES, usable - kv - cache);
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

  private static long kvShare(long heapBytes, Set<Purpose> data) {
    return data.contains(Purpose.KV_DATA) ? heapBytes / (data.size() == 1 ? 3 : 6) : 0;
  }

  private static long cacheShare(long heapBytes, Set<Purpose> data) {
    long cacheHeap = data.size() == 1 ? heapBytes : heapBytes / 3 * 2;
    return data.contains(Purpose.CACHE_DATA) ? without(BASE_BYTES, cacheHeap) / 4 * 3 : 0;
  }

  public MemoryPlan withDirectBytes(long bytes) {
    return new MemoryPlan(
        heapBytes, kvBytes, cacheBytes, eventBytes, workBytes, Math.max(MIN_DIRECT_BYTES, bytes));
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
