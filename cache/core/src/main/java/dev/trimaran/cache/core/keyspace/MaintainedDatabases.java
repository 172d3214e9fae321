package dev.trimaran.cache.core.keyspace;

/** The databases, with the operations that the engine runs between commands. */
public interface MaintainedDatabases extends Databases {

  /** Whether the store is above its limit and {@link #shrink} may be able to change that. */
  boolean needsShrinking();

  /** Evicts for a limited number of steps, after the limit was lowered or a write has passed it. */
  void shrink(int steps);

  /** Whether the data is frozen. */
  boolean frozen();

  /**
   * Freezes or thaws the data ({@code CLIENT PAUSE}). While it is frozen, lookups hide expired
   * entries instead of removing them, and {@link #expire} and {@link #shrink} remove nothing.
   */
  void frozen(boolean is);
}
