package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.requests.CommandCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * Rewrites entries in the local log of a running node. Applications use this interface to erase
 * data permanently; for example, the event store uses it to remove deleted events. A rewriter is
 * available only if the log is never compacted ({@code Retention.KEEP}).
 *
 * <p>The log is split into segment files, and only full segments can be rewritten. Every entry
 * keeps its index, term and kind. Raft compares logs only by index and term, so replication keeps
 * working even if the nodes have different data for an entry.
 *
 * <p>A rewritten entry may be applied after a restart, or on a follower that is catching up.
 * Applying the rewritten entry must therefore produce the same state as applying the original. The
 * rewritten entry must also keep the header that the node uses for duplicate detection; {@link
 * #withCommand} preserves it.
 *
 * <p>Any thread may call these methods, but only one rewrite can run at a time. A crash leaves
 * either the complete old segment or the complete new one.
 */
public interface LogRewriter {

  /**
   * A full segment whose entries have all been applied on this node. A segment may also contain
   * obsolete entries, which a later leader has replaced with other entries at the same indexes. All
   * other entries are called <em>live</em>. Segments without live entries are not listed.
   *
   * @param number the segment's position in the log, starting at 1
   * @param firstIndex the index of the first live entry
   * @param lastIndex the index of the last live entry
   * @param bytes the size of the segment file
   */
  record FullSegment(long number, long firstIndex, long lastIndex, long bytes) {}

  /** Returns the segments that can be rewritten, oldest first. This method blocks. */
  List<FullSegment> segments() throws IOException;

  /**
   * Returns the index of the last entry that can be rewritten, or 0 if there is none. This method
   * does not access the disk.
   */
  long lastFull();

  /**
   * Treats the active segment as full if it contains the committed entry {@code index}, so that the
   * entry can be rewritten. The future fails with an {@link IOException} if the disk is nearly
   * full, and does not complete if the node stops.
   */
  CompletableFuture<Void> sealThrough(long index);

  /**
   * Replaces the data of commands in one segment. This method blocks until the new segment is
   * durable and visible to readers. The disk space of the old segment is freed. If no data was
   * replaced, the file is left unchanged.
   *
   * @param number the number of a segment returned by {@link #segments}
   * @param rewriter a function that is called for each live command entry, in order, on the calling
   *     thread. It must return an entry with the same index, term and kind. To leave an entry
   *     unchanged, return an entry with the same data array instance.
   * @return the new size of the file in bytes
   * @throws IllegalArgumentException if the segment cannot be rewritten, or if the function returns
   *     an entry that is too large or has a different index, term or kind
   * @throws IllegalStateException if another rewrite is in progress
   * @throws IOException if the disk is full, the segment is damaged, the node has stopped or the
   *     thread is interrupted while reading. The segment is then unchanged. If the cause is a
   *     failed sync, the node also stops.
   */
  long rewrite(long number, UnaryOperator<Entry> rewriter) throws IOException;

  /**
   * Starts a rewrite without waiting for the disk. This method is like {@link #rewrite}, but
   * returns as soon as {@code rewriter} has been called for every entry. Data that has not been
   * written yet is buffered in memory, and the method pauses when that exceeds 4 MiB. The future
   * completes with the new file size or fails with an {@link IOException}.
   */
  CompletableFuture<Long> start(long number, UnaryOperator<Entry> rewriter) throws IOException;

  /**
   * Returns a copy of the entry with a different command. The header for duplicate detection is
   * preserved.
   */
  static Entry withCommand(Entry entry, byte[] command) {
    Checks.argument(
        entry.kind() == EntryKind.COMMAND && CommandCodec.isValid(entry.data()),
        "the entry must contain a command");
    byte[] data =
        ByteBuffer.allocate(CommandCodec.HEADER_BYTES + command.length)
            .put(entry.data(), 0, CommandCodec.HEADER_BYTES)
            .put(command)
            .array();
    return new Entry(entry.index(), entry.term(), entry.kind(), data);
  }
}
