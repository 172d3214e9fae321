package dev.trimaran.cache.core.store.keyspace;

import java.util.Arrays;

/** A database number and a key, compared by content so that it can be used as a map key. */
public record DatabaseKey(int database, byte[] bytes) {

  /** Creates an instance with a copy of the key bytes. */
  public static DatabaseKey of(int database, byte[] array, int offset, int length) {
    return new DatabaseKey(database, Arrays.copyOfRange(array, offset, offset + length));
  }

  /** Creates an instance for a stored entry. */
  public static DatabaseKey of(Keyspace keys, long handle) {
    return of(keys.number(), keys.keyArray(handle), keys.keyOffset(handle), keys.keyLength(handle));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof DatabaseKey key
        && database == key.database
        && Arrays.equals(bytes, key.bytes);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(bytes) + database;
  }
}
