package dev.trimaran.raft.core.model;

import dev.trimaran.base.NodeId;
import java.util.List;

/**
 * An event for the consensus core to process: a clock tick, a message, a client request, or the
 * completion of an {@link Effect}. Inputs are supplied by the driver, which is the code that calls
 * {@link Consensus#step}.
 */
public sealed interface Input {

  /** One unit of time has passed. */
  record Tick() implements Input {}

  /** A message has arrived from another node. */
  record Received(NodeId from, Message message) implements Input {}

  /** Clients of this node have proposed commands. */
  record Proposed(List<Proposal> proposals) implements Input {}

  /**
   * Clients of this node have requested a linearizable read.
   *
   * @param id an ID chosen by the driver, which is returned in {@link Effect.ReadReady} or {@link
   *     Effect.ReadRefused}
   */
  record ReadRequested(long id) implements Input {}

  /**
   * An operator has requested a leadership transfer to {@code target}. The core reports the result
   * with {@link Effect.TransferEnded}.
   */
  record TransferRequested(long id, NodeId target) implements Input {}

  /**
   * The {@link Effect.Persist} with this sequence number and all earlier ones are durable.
   *
   * @param sequence the sequence number of the write. Writes are not identified by log index,
   *     because the same index can be written again after a truncation.
   */
  record Persisted(long sequence) implements Input {}

  /** The state machine has applied all entries up to {@code index}. */
  record Applied(long index) implements Input {}

  /**
   * A snapshot of the state machine is durable, so this node no longer needs the entries that the
   * snapshot covers.
   *
   * @param retainFrom the index of the first entry to keep even though the snapshot covers it.
   *     Keeping some of the covered entries lets a follower that is slightly behind catch up
   *     without a snapshot.
   * @param retainedBytes the maximum total size of the retained entries, which prevents a few large
   *     commands from filling the heap
   */
  record SnapshotTaken(SnapshotMeta meta, long retainFrom, long retainedBytes) implements Input {}

  /** The result of {@link Effect.ReadSnapshotChunk}. */
  record SnapshotChunkRead(NodeId to, SnapshotMeta meta, long offset, byte[] data, boolean last)
      implements Input {}

  /**
   * The snapshot requested by {@link Effect.ReadSnapshotChunk} has been deleted or cannot be read.
   * The core restarts the transfer with the latest snapshot.
   */
  record SnapshotChunkFailed(NodeId to, long snapshotIndex) implements Input {}

  /** The completion of {@link Effect.WriteSnapshotChunk}. */
  record SnapshotChunkWritten(long snapshotIndex, long nextOffset) implements Input {}

  /**
   * The completion of {@link Effect.InstallSnapshot}. The snapshot is durable and has replaced the
   * state machine and the log.
   */
  record SnapshotInstalled(SnapshotMeta meta) implements Input {}

  /**
   * The result of {@link Effect.ReadEntries}.
   *
   * @param prevTerm the term of the entry before {@code from}, or 0 if there is none
   * @param entries consecutive entries starting at {@code from}; at least one, unless none were
   *     requested
   */
  record EntriesRead(NodeId to, long from, long prevTerm, List<Entry> entries) implements Input {}

  /**
   * The entries requested by {@link Effect.ReadEntries} are corrupt, or the disk failed. The core
   * retries later.
   */
  record EntriesUnreadable(NodeId to, long from) implements Input {}

  /**
   * The transport could not reach the peer or lost its connection. This is only a hint: the peer
   * may still be running.
   */
  record Unreachable(NodeId peer) implements Input {}
}
