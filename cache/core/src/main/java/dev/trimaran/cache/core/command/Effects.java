package dev.trimaran.cache.core.command;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.packed.View;

/** Takes the reports of a command about its changes; the engine passes them on. */
public interface Effects {

  /** A key was changed, and has an event for it: {@link #modified} and {@link #event} in one. */
  default void changed(Keyspace keys, KeyEvent kind, String event, View key) {
    modified(keys, key.array(), key.offset(), key.length());
    event(keys, kind, event, key);
  }

  /**
   * A key was changed: transactions that watch it fail, clients that track it get a message,
   * clients that are blocked on it are woken once the call has ended.
   */
  void modified(Keyspace keys, byte[] key, int offset, int length);

  /**
   * A key is about to be changed by a command that only reads, or by time. Of a command that writes
   * the engine reports this itself.
   */
  default void changing(Keyspace keys, byte[] key, int offset, int length) {}

  /** Reports an event of a key, which is published as a keyspace event. */
  void event(Keyspace keys, KeyEvent kind, String event, View key);

  /**
   * A whole database is about to be emptied, or to be exchanged with another.
   *
   * @param by the database that takes its place; {@code keys} itself if it is emptied
   */
  void emptied(Keyspace keys, Keyspace by);

  /** A client has emptied databases: called once, after {@link #emptied} for each. */
  default void flushed() {}

  /**
   * A command tried to remove a key that does not exist. Nothing is modified, but a value that is
   * being loaded for it is out of date.
   */
  default void missed(Keyspace keys, byte[] key, int offset, int length) {}

  /** Runs the requests that are blocked on a key again, although the key has not changed. */
  default void wake(Keyspace keys, byte[] key, int offset, int length) {}

  /** Appends a request that repeats the call's effect to the log. */
  void journal(int database, Arguments request);
}
