package dev.trimaran.learn.raft;

import dev.trimaran.raft.core.model.Entry;
import java.util.List;

/** The log of one node. It survives crashes. The first entry has index 1. */
public interface Log {

  /** The index of the last entry; 0 when there is none. */
  long lastIndex();

  /** The term of the last entry; 0 when there is none. */
  long lastTerm();

  /**
   * The term of an entry; 0 for index 0.
   *
   * @throws IllegalArgumentException if the log has no such index
   */
  long termAt(long index);

  /** The entries from {@code index} on, as many as fit into one message: maybe not all. */
  List<Entry> entriesFrom(long index);

  /**
   * Adds an entry at the end.
   *
   * @throws IllegalArgumentException unless its index is {@code lastIndex() + 1}
   */
  void append(Entry entry);

  /**
   * Removes the entry at {@code index} and all after it.
   *
   * @throws IllegalArgumentException if that entry is committed
   */
  void truncateFrom(long index);

  /** The last entry that this node knows to be committed. A restart forgets it. */
  long commitIndex();

  /**
   * Marks the entries up to {@code index} as committed, and the node applies them. An index below
   * {@link #commitIndex} changes nothing.
   *
   * @throws IllegalArgumentException if the log has no such index
   */
  void commit(long index);
}
