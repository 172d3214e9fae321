package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Rewrites full segments of a kept log, on this node's disk, while the node runs. A scavenge uses
 * it to remove data that nobody may read any more. Every entry keeps its index, term and kind, so
 * replicas may have different data for an entry and still agree.
 *
 * <p>A machine must reach the same state from a rewritten entry as from the original one, because
 * it may receive it after a restart, or on a follower that catches up. The session in front of a
 * command stays: see {@link #withCommand}.
 *
 * <p>For any thread; one rewrite at a time. A crash leaves the old segment or the new one, whole.
 */
public interface LogRewriter {

  /**
   * A full segment whose entries are all applied here.
   *
   * @param number its position in the log, from 1
   * @param firstIndex first entry in force; segments without one are not listed
   * @param lastIndex last entry in force
   * @param bytes length of its file
   */
  record FullSegment(long number, long firstIndex, long lastIndex, long bytes) {}

  /** The segments that may be rewritten, oldest first. Blocks. */
  List<FullSegment> segments() throws IOException;

  /** The last entry of those segments, 0 when there are none. Reads nothing from the disk. */
  long lastFull();

  /**
   * Replaces the data of commands in one segment, and blocks until the new segment is durable and
   * readers see it. The disk gets back the space of the old one. When no data was replaced, the
   * file stays.
   *
   * @param number of a segment that {@link #segments} has returned
   * @param rewriter receives each entry in force that has a command, in order, on the calling
   *     thread. Returns this entry, or one with the same index, term and kind. Returning the same
   *     array keeps the data
   * @return the bytes the file has now
   * @throws IllegalArgumentException when the segment cannot be rewritten, or the rewriter returns
   *     another entry or one that is too large
   * @throws IllegalStateException when a rewrite is under way
   * @throws IOException when the disk is full, the segment is damaged, the node has stopped or the
   *     thread is interrupted while it reads: the segment is as before. A failed sync also stops
   *     the node
   */
  long rewrite(long number, UnaryOperator<Entry> rewriter) throws IOException;

  /**
   * As {@link #rewrite}, but returns when the rewriter has received every entry. Data that is not
   * yet written waits in memory. The future fails with {@link IOException}.
   */
  CompletableFuture<Long> start(long number, UnaryOperator<Entry> rewriter) throws IOException;

  /** The entry with another command, of the same session and sequence. */
  static Entry withCommand(Entry entry, byte[] command) {
    Checks.argument(
        entry.kind() == EntryKind.COMMAND && CommandCodec.isSound(entry.data()),
        "the entry must contain a command");
    byte[] data =
        ByteBuffer.allocate(CommandCodec.HEADER_BYTES + command.length)
            .put(entry.data(), 0, CommandCodec.HEADER_BYTES)
            .put(command)
            .array();
    return new Entry(entry.index(), entry.term(), entry.kind(), data);
  }
}
