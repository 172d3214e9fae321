package dev.trimaran.cache.core.store;

/**
 * The location and expiry times of an entry that {@link StoreReader} has found. The location is
 * valid only until the store changes.
 *
 * @param handle the address of the entry's record
 * @param array the store's own array that contains the string, which must not be modified
 * @param offset the start of the string in {@code array}
 * @param length the length of the string, or -1 if the value is a collection
 * @param expiryMs the expiry time, or -1 if the entry has no TTL
 * @param softMs the time at which the value becomes stale, or -1 if it has no soft TTL
 */
public record StoredValue(
    long handle, byte[] array, int offset, int length, long expiryMs, long softMs) {

  public boolean isString() {
    return length >= 0;
  }

  public boolean isExpired(long nowMs) {
    return expiryMs >= 0 && expiryMs < nowMs;
  }

  /** Returns whether the soft TTL has passed. */
  public boolean isStale(long nowMs) {
    return softMs >= 0 && softMs <= nowMs;
  }
}
