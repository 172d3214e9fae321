package dev.trimaran.learn.parts;

/**
 * A log whose first entries may have been replaced by a snapshot. The values change over time, and
 * {@code 0 <= base() <= commitIndex() <= lastIndex()} always holds.
 */
public interface CompactedLog {

  /** Returns the last compacted index, or 0. The term of this entry is still known. */
  long base();

  /** Returns the index of the last entry that this node knows to be committed. */
  long commitIndex();

  /** Returns the index of the last entry, or {@link #base} if there are no later entries. */
  long lastIndex();

  /** Returns the term of an entry. The index must be from {@link #base} to {@link #lastIndex}. */
  long termAt(long index);
}
