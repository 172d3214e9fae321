package dev.trimaran.cache.core.commands.spec;

import dev.trimaran.cache.core.model.KeyEvent;
import dev.trimaran.cache.core.store.keyspace.Databases;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import dev.trimaran.cache.core.store.packed.View;

/**
 * Background work that some commands require, such as removing expired hash fields. The cache
 * engine runs the task on each timer tick.
 */
public interface PeriodicTask {

  /**
   * Performs the work that is due at the current time ({@link Databases#now}), stopping after about
   * {@code limit} steps. Returns the number of steps performed.
   */
  int run(Databases databases, Effects effects, int limit);

  /**
   * Returns the time at which work is next due, in milliseconds since the Unix epoch. Returns
   * {@link Keyspace#NO_EXPIRY} if no work is pending.
   */
  long nextDeadline();

  /**
   * Called for each keyspace event from a command or the store (see {@link Effects#event}). A task
   * needs these events because a change to a key may add or remove work for the task.
   */
  default void onEvent(Keyspace keys, KeyEvent kind, String event, View key) {}

  /** Called before a database is flushed or swapped; see {@link Effects#beforeFlush}. */
  default void beforeFlush(Keyspace keys, Keyspace replacement) {}

  /** Returns the earlier of two times, either of which may be {@link Keyspace#NO_EXPIRY}. */
  static long earlier(long one, long other) {
    if (one == Keyspace.NO_EXPIRY || other == Keyspace.NO_EXPIRY) {
      return Math.max(one, other);
    }
    return Math.min(one, other);
  }
}
