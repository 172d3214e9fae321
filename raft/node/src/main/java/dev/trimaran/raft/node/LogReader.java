package dev.trimaran.raft.node;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.requests.CommandCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads committed entries from the log on a running node's local disk. A reader is available only
 * if the log is never compacted ({@code Retention.KEEP}).
 *
 * <p>The methods block and may be called from any thread, including virtual threads. Each read
 * verifies the checksums of its entries, so a corrupt entry is never returned. Instead, the read
 * throws a {@link dev.trimaran.raft.node.model.DamagedFileException} that gives the file and
 * offset.
 *
 * <p>The log is split into segment files, and entries are located through a sparse index of each
 * file. The reader caches up to 64 of these indexes, each of which uses 16 bytes of memory per 16
 * KiB of log. In addition, each read in progress uses a 64 KiB buffer.
 *
 * <p>A command that was retried after a leader change can appear in the log twice. Only the first
 * occurrence is applied to the state machine, but this reader returns both.
 */
public interface LogReader {

  /** Returns the index of the first entry. The result is 1, or 0 if the log is empty. */
  long firstIndex();

  /** Returns the index of the last readable entry, which is this node's commit index. */
  long lastIndex();

  /**
   * Reads one entry.
   *
   * @throws IllegalArgumentException if the index is not between 1 and {@link #lastIndex}
   * @throws IOException if the entry is corrupt, the disk fails, the thread is interrupted or the
   *     node has stopped
   */
  Entry read(long index) throws IOException;

  /**
   * Reads consecutive entries starting at {@code from}, up to a maximum count and total size. The
   * first entry is returned even if it alone exceeds {@code maxBytes}. The result is empty if
   * {@code from} is greater than {@link #lastIndex}.
   *
   * @param maxBytes the maximum total size of the entries' data
   * @throws IOException in the same cases as {@link #read(long)}
   */
  List<Entry> read(long from, int maxEntries, int maxBytes) throws IOException;

  /**
   * Returns the command in an entry exactly as it was proposed, without the header that the node
   * adds for duplicate detection. The buffer is a view of the entry's data.
   */
  static ByteBuffer command(Entry entry) {
    Checks.argument(
        entry.kind() == EntryKind.COMMAND && CommandCodec.isValid(entry.data()),
        "the entry must contain a command");
    int header = CommandCodec.HEADER_BYTES;
    return ByteBuffer.wrap(entry.data(), header, entry.data().length - header).slice();
  }
}
