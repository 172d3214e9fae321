package dev.trimaran.cache.core.keyspace;

/** The databases, with the operations that the engine runs between commands. */
public interface MaintainedDatabases extends Databases {

  /**
   * Returns whether the store is above its memory limit and {@link #shrink} may be able to reduce
   * its usage.
   */
  boolean needsShrinking();

  /**
   * Evicts entries for a limited number of steps. Used after the limit was lowered or a write
   * exceeded it.
   */
  void shrink(int steps);

  /** Returns whether the data is frozen. */
  boolean frozen();

  /**
   * Freezes or thaws the data ({@code CLIENT PAUSE}). While it is frozen, lookups hide expired
   * entries instead of removing them, and {@link #expire} and {@link #shrink} remove nothing.
   */
  void frozen(boolean is);
}
