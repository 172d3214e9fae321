package dev.trimaran.cache.core.command;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.packed.View;

/**
 * Receives a command's reports of its changes. The engine forwards them to the interested
 * components.
 */
public interface Effects {

  /**
   * Reports a change to a key together with its event. Combines {@link #modified} and {@link
   * #event}.
   */
  default void changed(Keyspace keys, KeyEvent kind, String event, View key) {
    modified(keys, key.array(), key.offset(), key.length());
    event(keys, kind, event, key);
  }

  /**
   * Reports that a key was changed. Transactions that watch the key fail, clients that track it
   * receive an invalidation, and clients that are blocked on it are woken after the call returns.
   */
  void modified(Keyspace keys, byte[] key, int offset, int length);

  /**
   * Reports that a key is about to be changed by a read-only command or by expiry. For write
   * commands, the engine reports this itself.
   */
  default void changing(Keyspace keys, byte[] key, int offset, int length) {}

  /** Publishes a keyspace event for a key. */
  void event(Keyspace keys, KeyEvent kind, String event, View key);

  /**
   * Reports that a database is about to be flushed or swapped with another database.
   *
   * @param by the database that replaces it, or {@code keys} itself for a flush
   */
  void emptied(Keyspace keys, Keyspace by);

  /**
   * Reports that a client has flushed databases. Called once, after {@link #emptied} has been
   * called for each database.
   */
  default void flushed() {}

  /**
   * Reports an attempt to delete a key that does not exist. No data changes, but a value that a
   * client is loading for the key is now out of date.
   */
  default void missed(Keyspace keys, byte[] key, int offset, int length) {}

  /** Runs the requests that are blocked on a key again, although the key has not changed. */
  default void wake(Keyspace keys, byte[] key, int offset, int length) {}

  /** Appends to the log a request that reproduces the call's effect. */
  void journal(int database, Arguments request);
}
