package dev.trimaran.events.node.api.backup;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.LogReader;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The point in the log from which a backup resumes. To make sure that a backup resumes against the
 * same log, the resume point includes the session header of the last command that was backed up.
 * This header contains the Raft session id and sequence number. It identifies the log because
 * session ids are random. It also stays the same when the entry is rewritten to remove deleted
 * events.
 *
 * @param next the index of the next entry to send
 * @param index the index of the last command that was backed up, or 0 if there is none
 */
record BackupResumePoint(long clusterId, long next, long index, long term, byte[] session) {

  /** The length of the session header that precedes each command. See {@link LogReader#command}. */
  private static final int SESSION_BYTES = 25;

  static BackupResumePoint first(long clusterId) {
    return new BackupResumePoint(clusterId, 1, 0, 0, new byte[0]);
  }

  /** Returns the resume point that follows the given entries. */
  BackupResumePoint after(List<Entry> entries) {
    Entry last = null;
    for (Entry entry : entries) {
      last = entry.kind() == EntryKind.COMMAND ? entry : last;
    }
    long end = entries.getLast().index() + 1;
    return last == null
        ? new BackupResumePoint(clusterId, end, index, term, session)
        : new BackupResumePoint(clusterId, end, last.index(), last.term(), session(last));
  }

  private static byte[] session(Entry entry) {
    return Arrays.copyOf(entry.data(), SESSION_BYTES);
  }

  /** Returns whether the entry at {@link #index} is the last command of the backup. */
  boolean endsWith(Entry entry) {
    return entry.term() == term
        && entry.kind() == EntryKind.COMMAND
        && Arrays.equals(session(entry), session);
  }

  byte[] encode() {
    return ByteBuffer.allocate(4 * Long.BYTES + session.length)
        .putLong(clusterId)
        .putLong(next)
        .putLong(index)
        .putLong(term)
        .put(session)
        .array();
  }

  /** Decodes a resume point, or returns null if it is malformed. */
  static @Nullable BackupResumePoint decode(byte[] encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded);
    try {
      long clusterId = in.getLong();
      long next = in.getLong();
      long index = in.getLong();
      long term = in.getLong();
      byte[] session = new byte[in.remaining()];
      in.get(session);
      boolean valid =
          next >= 1
              && index >= 0
              && index < next
              && session.length == (index == 0 ? 0 : SESSION_BYTES);
      return valid ? new BackupResumePoint(clusterId, next, index, term, session) : null;
    } catch (BufferUnderflowException e) {
      return null;
    }
  }
}
