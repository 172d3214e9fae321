package dev.trimaran.cache.core.store.packed;

import dev.trimaran.cache.core.model.CommandException;

/**
 * The memory of a table that clients fill but that holds no entries, such as the script cache. All
 * tables share one limit. Each is guaranteed a small part, so that a full table cannot disable the
 * other tables.
 */
public final class TableMemory {

  private static final int GUARANTEED_DIVISOR = 32;

  /** A table that can evict its items uses at most the shared limit divided by this number. */
  private static final int EVICTABLE_DIVISOR = 4;

  private final ValueLimits limits;
  private long bytes;

  public TableMemory(ValueLimits limits) {
    this.limits = limits;
  }

  public long bytes() {
    return bytes;
  }

  /** Counts more bytes, even beyond the limit. The argument may be negative. */
  public void add(long moreBytes) {
    bytes += moreBytes;
    limits.addTableBytes(moreBytes);
  }

  public void set(long totalBytes) {
    add(totalBytes - bytes);
  }

  public boolean hasRoom(long moreBytes) {
    return bytes + moreBytes <= limits.maxTableBytes() / GUARANTEED_DIVISOR
        || limits.tableBytes() + moreBytes <= limits.maxTableBytes();
  }

  /** Returns whether a cache or a log should evict an item before it adds this many bytes. */
  public boolean shouldEvict(long moreBytes) {
    return bytes > 0
        && (bytes + moreBytes > limits.maxTableBytes() / EVICTABLE_DIVISOR || !hasRoom(moreBytes));
  }

  /** Throws the {@code OOM} error unless the table may grow by this many bytes. */
  public void checkRoom(long moreBytes) {
    if (moreBytes > 0 && !hasRoom(moreBytes) && !limits.isReplaying()) {
      throw new CommandException(
          "OOM scripts, functions, users and leases are limited to "
              + limits.maxTableBytes()
              + " bytes in total. Remove some of them, or increase the heap size (-Xmx).");
    }
  }
}
