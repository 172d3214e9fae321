package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.keyspace.Keyspace;

/**
 * Records changes to the cache as a sequence of requests. Replaying the requests in order
 * reproduces the cache's state.
 */
public interface Journal {

  /** Appends a request. The arguments are valid only until this method returns. */
  void append(int database, Arguments request);

  /** Returns false if {@link #append} currently discards its requests. */
  default boolean isRecording() {
    return true;
  }

  /**
   * Appends the {@code DEL} for a key that has expired or been evicted. This method may be called
   * in the middle of any request.
   */
  default void removed(int database, Arguments request) {
    append(database, request);
  }

  /**
   * Starts a transaction or a script. The requests appended before the matching {@link #end} are
   * stored atomically. Pairs of {@code begin} and {@code end} are nested when a script runs inside
   * a transaction.
   */
  void begin();

  void end();

  /**
   * Called before a client's write command or transaction runs. Throws the error reply if there is
   * no memory to record it.
   *
   * @param growsData whether the store may need as much again
   */
  default void admit(long bytes, boolean growsData) {}

  /** Called before each execution of a write command, while its keys are still unchanged. */
  default void beforeChange(CommandSpec spec, int database, Arguments request) {}

  /** Called before a key is changed by something other than a write command, such as expiry. */
  default void beforeChange(Keyspace keys, byte[] key, int offset, int length) {}

  /** Called when a database is flushed or swapped with another database. */
  default void beforeFlush(int database) {}
}
