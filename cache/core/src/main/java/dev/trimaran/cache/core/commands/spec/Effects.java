package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;

/**
 * The interface through which a command reports the changes that it makes. The engine forwards each
 * report to the features that react to key changes, such as {@code WATCH}, client tracking and
 * blocking commands.
 */
public interface Effects {

  /**
   * Reports that a key was changed, and publishes a keyspace event for the change. Equivalent to
   * calling {@link #modified} and then {@link #event}.
   */
  default void changed(Keyspace keys, KeyEvent kind, String event, View key) {
    modified(keys, key.array(), key.offset(), key.length());
    event(keys, kind, event, key);
  }

  /**
   * Reports that a key was changed. As a result, transactions that watch the key fail, and clients
   * that track the key receive an invalidation message. Clients that are blocked on the key are
   * woken after the command finishes.
   */
  void modified(Keyspace keys, byte[] key, int offset, int length);

  /**
   * Reports that a key is about to be changed by a read-only command or by expiry. Write commands
   * do not need to call this method, because the engine reports their keys before it runs them.
   */
  default void beforeChange(Keyspace keys, byte[] key, int offset, int length) {}

  /** Publishes a keyspace event for a key. */
  void event(Keyspace keys, KeyEvent kind, String event, View key);

  /**
   * Reports that a database is about to be flushed or swapped with another database.
   *
   * @param replacement the other database of a swap, or {@code keys} itself for a flush
   */
  void beforeFlush(Keyspace keys, Keyspace replacement);

  /**
   * Reports that a client has flushed databases. Called once, after {@link #beforeFlush} has been
   * called for each database.
   */
  default void flushed() {}

  /**
   * Reports an attempt to delete a key that does not exist. No data changes, but the attempt still
   * matters. After a cache miss, another client may be fetching the key's value from the
   * application's database in order to cache it. The deletion signals that the fetched value is out
   * of date.
   */
  default void deletedMissingKey(Keyspace keys, byte[] key, int offset, int length) {}

  /** Retries the requests that are blocked on a key, even though the key has not changed. */
  default void wake(Keyspace keys, byte[] key, int offset, int length) {}

  /**
   * Journals a request that reproduces the command's change. Journaled requests are sent to the
   * append-only log and to replicas.
   */
  void journal(int database, Arguments request);

  /** Returns false if journaled requests are discarded. */
  default boolean hasJournal() {
    return true;
  }
}
