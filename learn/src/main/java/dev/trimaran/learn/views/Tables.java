package dev.trimaran.learn.views;

import java.util.List;

/** A database of tables with one number for each key. It survives crashes. */
public interface Tables {

  /** A part of a transaction. */
  sealed interface Change {}

  /** Sets a row. A table exists from its first row on. */
  record Put(String table, String key, long value) implements Change {}

  /** Removes a table, if it exists. */
  record Drop(String table) implements Change {}

  /** A row's value, or {@code absent}. */
  long get(String table, String key, long absent);

  /**
   * Makes all changes or none. It throws when the database is away or the process crashes: let that
   * pass.
   */
  void commit(List<Change> changes);
}
