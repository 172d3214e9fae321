package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.store.keyspace.Access;
import dev.trimaran.cache.core.store.keyspace.DatabaseKey;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Provides the data that is written to a snapshot. All methods must be called on the cache's event
 * loop.
 */
public interface SnapshotSource {

  /** The point in time at which a snapshot started. */
  interface Moment {

    /** Returns whether the entry at the given location is unchanged since the snapshot started. */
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
   * Starts a snapshot. A snapshot consists of requests that recreate the cache. This method passes
   * {@code sink} the requests for data that is not stored under a key, such as function libraries.
   */
  Moment begin(EntryRequests.Sink sink);

  /**
   * Returns the location of a key's entry, or {@link Keyspace#ABSENT} if the key does not exist.
   * The lookup does not count as an access for eviction or statistics.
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

  /**
   * Emits some of the requests that recreate a large entry.
   *
   * @param version the entry's version if the requests complete the entry, and otherwise 0
   * @param requests writes the requests to the sink that it is given
   */
  default void describePart(
      DatabaseKey key, long version, Consumer<EntryRequests.Sink> requests, Batch sink) {
    requests.accept(sink);
  }

  /** Returns whether automatic snapshots should wait, because they would interrupt other work. */
  default boolean postponesSnapshots() {
    return false;
  }
}
