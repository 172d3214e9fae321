package dev.trimaran.learn.raft;

import dev.trimaran.raft.core.model.Entry;
import java.util.List;

/** The log of one node. It survives crashes. The first entry has index 1. */
public interface Log {

  /** Returns the index of the last entry, or 0 if the log is empty. */
  long lastIndex();

  /** Returns the term of the last entry, or 0 if the log is empty. */
  long lastTerm();

  /**
   * Returns the term of an entry, or 0 for index 0.
   *
   * @throws IllegalArgumentException if the log has no such index
   */
  long termAt(long index);

  /**
   * Returns the entries starting at {@code index}. The result is limited to what fits into one
   * message, so it may stop before the end of the log.
   */
  List<Entry> entriesFrom(long index);

  /**
   * Adds an entry at the end.
   *
   * @throws IllegalArgumentException unless its index is {@code lastIndex() + 1}
   */
  void append(Entry entry);

  /**
   * Removes the entry at {@code index} and all later entries.
   *
   * @throws IllegalArgumentException if the entry at {@code index} is committed
   */
  void truncateFrom(long index);

  /**
   * Returns the index of the last entry that this node knows to be committed. The commit index is
   * not saved across a restart.
   */
  long commitIndex();

  /**
   * Marks the entries up to {@code index} as committed, so that the node applies them. An index
   * below {@link #commitIndex} has no effect.
   *
   * @throws IllegalArgumentException if the log has no such index
   */
  void commit(long index);
}
