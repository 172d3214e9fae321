package dev.trimaran.cache.core.store.keyspace;

/**
 * The soft TTLs of the strings in a database. A soft TTL is the time after which a string value is
 * considered stale. Clients can still read a stale string until its regular TTL runs out; in the
 * meantime, one client is expected to store a fresh value. An entry without a soft TTL uses no
 * extra memory. Writing a new value removes the soft TTL. Renaming the key or changing its regular
 * TTL keeps the soft TTL.
 */
public interface SoftTtls {

  /** The implementation for a keyspace that does not support soft TTLs. */
  SoftTtls NONE =
      new SoftTtls() {
        @Override
        public long get(long handle) {
          return Keyspace.NO_EXPIRY;
        }

        @Override
        public long set(long handle, long atMs) {
          return handle;
        }
      };

  /**
   * Returns the time at which the string becomes stale, in milliseconds since the Unix epoch.
   * Returns {@link Keyspace#NO_EXPIRY} if the string has no soft TTL.
   */
  long get(long handle);

  /**
   * Sets the time at which the string becomes stale; {@link Keyspace#NO_EXPIRY} removes the soft
   * TTL. Returns the entry's handle, which may have changed.
   */
  long set(long handle, long atMs);
}
