package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log as recovered at startup.
 *
 * @param hardState the latest term and vote
 * @param entries the consecutive live entries
 * @param base the index after which the log starts; earlier entries exist only in a snapshot
 * @param shorter an error describing where the log ends if it is known to have been longer,
 *     otherwise null
 * @param tail the position at which writing continues
 * @param indexSampler the sampler that continues the sparse index
 * @param kept the map from indexes to segments, or null if the log is compacted
 */
public record RecoveredLog(
    HardState hardState,
    List<Entry> entries,
    long base,
    @Nullable DamagedFileException shorter,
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
   * @param chain the CRC of the last batch
   * @param end the location of the last batch, or null if the log is empty
   */
  public record Tail(
      List<Segment> sealed,
      @Nullable OpenSegment current,
      long nextNumber,
      long nextSequence,
      int chain,
      @Nullable End end) {}

  /**
   * The part of a segment that may not be durable: the last batch, together with the segment header
   * if that batch is the segment's first.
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
