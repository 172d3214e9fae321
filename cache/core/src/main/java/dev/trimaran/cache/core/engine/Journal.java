package dev.trimaran.cache.core.engine;

import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.Arguments;

/** Takes the requests that give the same state when they run again in their order. */
public interface Journal {

  /** Appends a request, which is valid until this returns. */
  void append(int database, Arguments request);

  /**
   * Appends the {@code DEL} of a key that has expired or given way, whatever request is running.
   */
  default void removed(int database, Arguments request) {
    append(database, request);
  }

  /**
   * Begins a transaction or a script: the requests up to {@link #end} are kept together or not at
   * all. A script in a transaction begins and ends within it.
   */
  void begin();

  void end();

  /**
   * A command that may change its keys is about to run; called before each run of a command that
   * writes.
   */
  default void changing(CommandSpec spec, int database, Arguments request) {}

  /** A key is about to change by other means than a command that writes, such as expiry. */
  default void changing(Keyspace keys, byte[] key, int offset, int length) {}

  /** A database was emptied, or got the contents of another. */
  default void emptied(int database) {}
}
