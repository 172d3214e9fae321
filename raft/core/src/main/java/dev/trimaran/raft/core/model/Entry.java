package dev.trimaran.raft.core.model;

/**
 * A log entry.
 *
 * @param index the position in the log, starting at 1
 * @param term the term of the leader that created the entry
 * @param data the payload, which is encoded once by the proposer and must not be modified
 *     afterwards
 */
public record Entry(long index, long term, EntryKind kind, byte[] data) {

  private static final byte[] NOTHING = new byte[0];

  /** Returns the empty entry that a leader appends at the start of its term. */
  public static Entry noop(long index, long term) {
    return new Entry(index, term, EntryKind.NOOP, NOTHING);
  }
}
