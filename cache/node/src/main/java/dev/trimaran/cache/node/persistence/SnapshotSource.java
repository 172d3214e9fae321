package dev.trimaran.cache.node.persistence;

import dev.trimaran.cache.core.dump.EntryRequests;
import dev.trimaran.cache.core.keyspace.Access;
import dev.trimaran.cache.core.keyspace.Databases;
import dev.trimaran.cache.core.keyspace.Keyspace;
import java.util.stream.IntStream;

/** The state that a snapshot writes; it belongs to the cache's loop. */
public interface SnapshotSource {

  /** The moment at which a snapshot has begun. */
  interface Moment {

    /** Whether an entry is as it was then. */
    boolean has(Keyspace keys, long place);
  }

  Databases databases();

  default long entryCount() {
    return IntStream.range(0, databases().count())
        .mapToLong(i -> databases().database(i).size())
        .sum();
  }

  /** How many changes were made since the start. */
  long changes();

  /** Begins a snapshot: passes on the requests that make what belongs to no key. */
  Moment begin(EntryRequests.Sink sink);

  /** The place of a key, or {@link Keyspace#ABSENT}; this counts as no use. */
  default long peek(Keyspace keys, byte[] key, int offset, int length) {
    return keys.find(key, offset, length, Access.PEEK);
  }

  /**
   * Passes on the requests that make an entry as it is now, whatever its key held before.
   *
   * @param place of a live entry
   */
  void describe(Keyspace keys, long place, EntryRequests.Sink sink);
}
