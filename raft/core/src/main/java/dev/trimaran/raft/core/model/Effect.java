package dev.trimaran.raft.core.model;

import dev.trimaran.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An action that the consensus core asks its driver to perform. The driver is the code that calls
 * {@link Consensus#step}.
 */
public sealed interface Effect {

  /**
   * Writes to the log and makes the write durable. The driver responds with {@link
   * Input.Persisted}.
   *
   * @param sequence the number of this write, counting from 1
   * @param hardState the term and vote to store, or null if they are unchanged
   * @param entries the consecutive entries to append, possibly none. They may overlap the end of
   *     the stored log. In that case, the driver first removes all stored entries from the index of
   *     the first new entry onward (Raft paper, section 5.3).
   */
  record Persist(long sequence, @Nullable HardState hardState, List<Entry> entries)
      implements Effect {}

  /** Sends a message on a best-effort basis. */
  record Send(NodeId to, Message message) implements Effect {}

  /** Passes consecutive committed entries to the state machine. Each entry is passed only once. */
  record Apply(List<Entry> entries) implements Effect {}

  /** Reports that a linearizable read may be served once the entry at {@code index} is applied. */
  record ReadReady(long id, long index) implements Effect {}

  /** Reports that a read was rejected. */
  record ReadRefused(long id, Refusal why) implements Effect {}

  /**
   * Reports that some of this node's proposals were rejected and are guaranteed not to be in the
   * log.
   */
  record ProposalsRefused(List<Long> ids, Refusal why, @Nullable NodeId leader) implements Effect {}

  /**
   * Reports the result of a leadership transfer. {@code failure} is null if the target is now the
   * leader.
   */
  record TransferEnded(long id, @Nullable Refusal failure) implements Effect {}

  /**
   * Reads a chunk of the stored snapshot for a follower. The driver responds with {@link
   * Input.SnapshotChunkRead} or {@link Input.SnapshotChunkFailed}.
   */
  record ReadSnapshotChunk(NodeId to, long snapshotIndex, long offset, int maxBytes)
      implements Effect {}

  /**
   * Writes a received chunk to the pending snapshot file. Offset 0 starts a new file. The driver
   * responds with {@link Input.SnapshotChunkWritten}.
   */
  record WriteSnapshotChunk(SnapshotMeta meta, long offset, byte[] data) implements Effect {}

  /**
   * Installs the completely received snapshot. The driver verifies it, makes it durable, restores
   * the state machine from it, resets the log, and responds with {@link Input.SnapshotInstalled}.
   */
  record InstallSnapshot(SnapshotMeta meta) implements Effect {}

  /**
   * Reads entries from the disk in order to send them to a follower. This is needed when the
   * follower is so far behind that the entries are no longer in memory, and happens only with
   * {@link Retention#KEEP}. The driver responds with {@link Input.EntriesRead} or {@link
   * Input.EntriesUnreadable}.
   *
   * @param from the first index to read; the driver also reports the term of the preceding entry
   * @param last the highest index that may be read; all entries up to it are committed
   * @param maxEntries the maximum number of entries, or 0 to read only the term of the entry before
   *     {@code from}
   * @param maxBytes the maximum size of the entries' data; a single entry may exceed it
   */
  record ReadEntries(NodeId to, long from, long last, int maxEntries, int maxBytes)
      implements Effect {}

  /** Allows the driver to delete the entries before {@code firstIndex} from the stored log. */
  record CompactLog(long firstIndex) implements Effect {}

  /** Reports a change of role, term or leader. Used for metrics, leases and status reports. */
  record RoleChanged(Role role, long term, @Nullable NodeId leader) implements Effect {}
}
