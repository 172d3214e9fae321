package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.dump.EntryRequests;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import java.util.stream.IntStream;

/**
 * The state that a snapshot is taken from. All methods must be called on the cache's event loop.
 */
public interface SnapshotSource {

  /** The point in time at which a snapshot started. */
  interface Moment {

    /** Returns whether an entry is unchanged since that point. */
    boolean isUnchanged(Keyspace keys, long place);
  }

  Databases databases();

  default long entryCount() {
    return IntStream.range(0, databases().count())
        .mapToLong(i -> databases().database(i).size())
        .sum();
  }

  /** Returns the number of changes since startup. */
  long changes();

  /**
   * Starts a snapshot, and emits the requests for state that is not stored in keys, such as
   * function libraries.
   */
  Moment begin(EntryRequests.Sink sink);

  /**
   * Returns the location of a key's entry, or {@link Keyspace#ABSENT}, without counting as an
   * access.
   */
  default long peek(Keyspace keys, byte[] key, int offset, int length) {
    return keys.find(key, offset, length, Access.PEEK);
  }

  /**
   * Emits the requests that recreate an entry in its current state, replacing any previous value of
   * the key.
   *
   * @param place the location of a live entry
   */
  void describe(Keyspace keys, long place, EntryRequests.Sink sink);
}
