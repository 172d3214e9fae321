package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The write-ahead log as recovered at startup. The log is stored in segment files, which consist of
 * numbered batches of entries.
 *
 * @param hardState the latest term and vote
 * @param entries the consecutive entries of the log, excluding entries that have been overwritten
 * @param base the index after which the log starts; earlier entries exist only in a snapshot
 * @param truncation an error if the log ends before the position that the file {@code wal/end}
 *     records as durable, otherwise null
 * @param corruptTail an error if the batch after the last valid batch was written completely and
 *     corrupted later, otherwise null
 * @param tail the position at which writing continues
 * @param indexSampler the object that selects entries for the sparse index of the current segment
 * @param kept the mapping from log indexes to segments for a log that is never compacted, otherwise
 *     null
 */
public record RecoveredLog(
    HardState hardState,
    List<Entry> entries,
    long base,
    @Nullable DamagedFileException truncation,
    @Nullable DamagedFileException corruptTail,
    Tail tail,
    IndexSampler indexSampler,
    @Nullable KeptLog kept) {

  /**
   * The position at which writing continues.
   *
   * @param sealed the full segments, oldest first
   * @param current the segment to append to, or null if a new segment is needed
   * @param nextNumber the number of the next new segment
   * @param nextSequence the sequence number of the next batch
   * @param lastCrc the CRC of the last batch
   * @param end the location of the last batch, or null if the log is empty
   */
  public record Tail(
      List<Segment> sealed,
      @Nullable OpenSegment current,
      long nextNumber,
      long nextSequence,
      int lastCrc,
      @Nullable End end) {}

  /**
   * The byte range at the end of the log that may not be durable yet. The range covers the last
   * batch. If that batch is the first in its segment, the range also covers the segment header.
   */
  public record End(String path, long position, long length) {}

  /**
   * A full segment.
   *
   * @param maxIndex the highest index written to it, or 0 if it has no entries
   */
  public record Segment(long number, long maxIndex) {}

  /** The segment being written. */
  public record OpenSegment(long number, long salt, long position, long maxIndex) {}
}
