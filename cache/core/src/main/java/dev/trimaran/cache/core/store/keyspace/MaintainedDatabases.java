package dev.trimaran.cache.core.store.keyspace;

/**
 * An extension of {@link Databases} with the maintenance operations that the engine runs between
 * commands.
 */
public interface MaintainedDatabases extends Databases {

  /**
   * Returns whether the store is above its memory limit and {@link #shrink} may be able to free
   * memory.
   */
  boolean needsShrinking();

  /**
   * Evicts entries, doing at most {@code steps} steps of work. Called after the memory limit was
   * lowered or a write exceeded the limit.
   */
  void shrink(int steps);

  /**
   * Returns whether the data is frozen, which means that entries must not be removed; see {@link
   * #frozen(boolean)}.
   */
  boolean frozen();

  /**
   * Freezes or unfreezes the data for {@code CLIENT PAUSE}. While the data is frozen, lookups hide
   * expired entries instead of removing them, and {@link #expire} and {@link #shrink} remove
   * nothing.
   */
  void frozen(boolean frozen);
}
