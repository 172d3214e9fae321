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
   * @param entries consecutive entries, possibly none. If the stored log already has an entry at
   *     the index of the first of these entries, the driver first removes that stored entry and all
   *     later ones (Raft paper, section 5.3).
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

  /** Reports that these proposals from this node were definitely not appended. */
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
   * Reads entries that are no longer in memory for a follower that is far behind. Used only with
   * {@link Retention#KEEP}. The driver responds with {@link Input.EntriesRead} or {@link
   * Input.EntriesUnreadable}.
   *
   * @param from the first index to read; the driver also reports the term of the preceding entry
   * @param last the highest index that may be read; all entries up to it are committed
   * @param maxEntries the maximum number of entries, or 0 to read only the preceding term
   * @param maxBytes the maximum size of the entries' data; a single entry may exceed it
   */
  record ReadEntries(NodeId to, long from, long last, int maxEntries, int maxBytes)
      implements Effect {}

  /** Allows the driver to delete the entries before {@code firstIndex} from the stored log. */
  record CompactLog(long firstIndex) implements Effect {}

  /** Reports a change of role, term or leader. Used for metrics, leases and status reports. */
  record RoleChanged(Role role, long term, @Nullable NodeId leader) implements Effect {}
}
