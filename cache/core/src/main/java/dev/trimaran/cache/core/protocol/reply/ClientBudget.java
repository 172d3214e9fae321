package dev.trimaran.cache.core.protocol.reply;

import dev.trimaran.base.memory.HeapSizes;

/** The memory that all clients of a node share. The defaults describe an unlimited budget. */
public interface ClientBudget {

  ClientBudget UNLIMITED = new ClientBudget() {};

  /** The maximum size of a request or reply that may use the reserve for small requests. */
  int SMALL_BYTES = 16 << 10;

  /** Returns the heap that an array occupies among many of its size. */
  static long arrayBytes(long length) {
    return length <= 4 * SMALL_BYTES
        ? length
        : HeapSizes.ofArrayAmongMany(length, HeapSizes.regionBytes());
  }

  /** Returns whether this many more bytes fit now. Reserves nothing. */
  default boolean hasRoom(long bytes) {
    return true;
  }

  /** Like {@link #hasRoom}, but includes the reserve for small requests. */
  default boolean hasRoomForSmall(long bytes) {
    return true;
  }

  /**
   * Makes room for output that cannot be rejected, by disconnecting clients that hold more than
   * {@code ownBytes}. Returns whether {@code bytes} now fit.
   */
  default boolean reclaim(long bytes, long ownBytes) {
    return false;
  }

  /** Counts requests or replies, even beyond the limit. A negative argument releases them. */
  default void add(long bytes) {}

  /** Returns whether requests and replies use more memory than remains free. */
  default boolean isTight() {
    return false;
  }

  /** Returns whether more state fits that lasts indefinitely, such as subscriptions. */
  default boolean mayRetain(long bytes) {
    return true;
  }

  /** Like {@link #add}, but for state that lasts indefinitely. */
  default void retain(long bytes) {}
}
