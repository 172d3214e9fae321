package dev.trimaran.cache.node.listener;

import java.util.function.LongSupplier;

/**
 * The share of the JVM's heap that the cache may use. Exhausting the heap would crash the process,
 * including everything else that runs in it. The share is therefore divided into two budgets:
 *
 * <ul>
 *   <li>The cache's entries may use up to three quarters, even if {@code maxmemory} is higher.
 *   <li>The remaining quarter is for request buffers, replies and temporary copies. No client can
 *       make the process allocate more than this quarter.
 * </ul>
 */
public final class HeapShare {

  /** The bytes reserved for the JVM and libraries. */
  private static final long RESERVED_BYTES = 24L << 20;

  private final long bytes;
  private LongSupplier stored = () -> 0;
  private long received;
  private long queued;

  /**
   * Creates a share.
   *
   * @param heapBytes the number of heap bytes available to the cache
   */
  public HeapShare(long heapBytes) {
    bytes = Math.max(heapBytes - RESERVED_BYTES, heapBytes / 2);
  }

  /** Returns a share that covers the whole heap. */
  public static HeapShare whole() {
    return new HeapShare(Runtime.getRuntime().maxMemory());
  }

  /** Sets the supplier of the entries' current size in bytes. */
  public void entries(LongSupplier now) {
    stored = now;
  }

  /** Returns the maximum total size of the entries in bytes. */
  public long forEntries() {
    return bytes / 4 * 3;
  }

  /**
   * Returns the maximum number of bytes that one client can make the process allocate for its
   * queued requests, for one reply, or for one string value. The same limit applies to the unsent
   * replies of all clients combined.
   */
  public long forClient() {
    return bytes / 4;
  }

  /** Returns whether the heap has room for an array of the given size in bytes. */
  public boolean hasRoom(long additionalBytes) {
    return additionalBytes <= bytes / 16 * 15 - stored.getAsLong() - received - queued;
  }

  /** Sets the total size of all queued requests in bytes. */
  public void queued(long now) {
    queued = now;
  }

  /** Adjusts the count of bytes received but not yet executed. The argument may be negative. */
  void received(long additionalBytes) {
    received += additionalBytes;
  }
}
