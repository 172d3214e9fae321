package dev.trimaran.learn.views;

import java.util.List;

/** A database whose tables map each key to one number. It survives crashes. */
public interface Tables {

  /** One change in a transaction. */
  sealed interface Change {}

  /** Sets the value of a row. The table is created if it does not exist. */
  record Put(String table, String key, long value) implements Change {}

  /** Removes a table, if it exists. */
  record Drop(String table) implements Change {}

  /** Returns a row's value, or {@code absent} if the row does not exist. */
  long get(String table, String key, long absent);

  /**
   * Applies the changes atomically. The grader simulates a database outage or a crash by throwing
   * an exception from this method, so do not catch exceptions from it.
   */
  void commit(List<Change> changes);
}
