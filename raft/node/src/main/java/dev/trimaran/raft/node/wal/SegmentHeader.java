package dev.trimaran.raft.node.wal;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The header of a log segment file, which occupies the first disk sector. The header is followed by
 * numbered batches of entries. Each batch contains the CRC of the previous batch, so the batches of
 * all segments form a chain.
 *
 * <p>The format is big-endian: magic u64, version u32, CRC u32 (computed with this field zeroed),
 * cluster ID u64, group ID u64, node ID u64, segment number u64, salt u64, first sequence number
 * u64, previous CRC u32, flags u32 (1 if the log is never compacted), and zero padding.
 *
 * <p>A segment may later be rewritten to erase or repair entries. A rewritten segment has version 2
 * and two more fields after the flags, which hold its {@link Continuation}: sequence number u64 and
 * CRC u32.
 *
 * @param number the position of the segment in the log, starting at 1
 * @param salt a random number with which every batch in the segment starts. It prevents user data,
 *     or old data in a reused file, from being mistaken for a batch.
 * @param firstSequence the sequence number of the first batch
 * @param previousCrc the CRC of the last batch in the previous segment
 * @param kept whether the log is never compacted
 * @param continuation the link to the next segment if this segment was rewritten, otherwise null
 */
record SegmentHeader(
    StorageIdentity identity,
    long number,
    long salt,
    long firstSequence,
    int previousCrc,
    boolean kept,
    @Nullable Continuation continuation) {

  /**
   * The link from a rewritten segment to the next segment. Rewriting changes a segment's batches,
   * but the next segment still refers to the last batch of the original file. These are the values
   * that the next segment expects.
   *
   * @param sequence the sequence number of the next segment's first batch
   * @param crc the CRC of the last batch of the original file
   */
  record Continuation(long sequence, int crc) {}

  /** The classification of a segment's first sector. */
  enum Kind {
    /** All zeros: the segment was never used. */
    BLANK,
    VALID,
    DAMAGED
  }

  void encode(ByteBuffer into) {
    int start = into.position();
    into.putLong(Layout.SEGMENT_MAGIC)
        .putInt(continuation == null ? Layout.VERSION : Layout.REWRITTEN_VERSION)
        .putInt(0)
        .putLong(identity.clusterId())
        .putLong(identity.group())
        .putLong(identity.node().value())
        .putLong(number)
        .putLong(salt)
        .putLong(firstSequence)
        .putInt(previousCrc)
        .putInt(kept ? 1 : 0)
        .putLong(continuation == null ? 0 : continuation.sequence())
        .putInt(continuation == null ? 0 : continuation.crc());
    while (into.position() < start + Layout.SEGMENT_HEADER_BYTES) {
      into.put((byte) 0);
    }
    into.putInt(start + 12, crc(into, start));
  }

  static Kind kind(ByteBuffer sector) {
    if (sector.remaining() < Layout.SEGMENT_HEADER_BYTES || sector.getLong(0) == 0) {
      return Kind.BLANK;
    }
    ByteBuffer copy = ByteBuffer.allocate(Layout.SEGMENT_HEADER_BYTES);
    copy.put(sector.duplicate().limit(Layout.SEGMENT_HEADER_BYTES)).putInt(12, 0);
    boolean valid =
        sector.getLong(0) == Layout.SEGMENT_MAGIC
            && sector.getInt(12) == crc(copy, 0)
            && sector.getLong(32) != 0;
    return valid ? Kind.VALID : Kind.DAMAGED;
  }

  static int version(ByteBuffer sector) {
    return sector.getInt(8);
  }

  /** Returns the header for a rewritten copy of this segment, with a new salt. */
  SegmentHeader rewritten(long newSalt, SegmentSeal seal) {
    Continuation end =
        continuation == null ? new Continuation(seal.sequence() + 1, seal.crc()) : continuation;
    return new SegmentHeader(identity, number, newSalt, firstSequence, previousCrc, kept, end);
  }

  /** Returns this header as that of a rewritten segment which precedes {@code next}. */
  SegmentHeader continuedBy(SegmentHeader next) {
    Continuation end = new Continuation(next.firstSequence(), next.previousCrc());
    return new SegmentHeader(identity, number, salt, firstSequence, previousCrc, kept, end);
  }

  static SegmentHeader decode(ByteBuffer sector) {
    StorageIdentity identity =
        new StorageIdentity(sector.getLong(16), sector.getLong(24), new NodeId(sector.getLong(32)));
    return new SegmentHeader(
        identity,
        sector.getLong(40),
        sector.getLong(48),
        sector.getLong(56),
        sector.getInt(64),
        sector.getInt(68) == 1,
        version(sector) == Layout.REWRITTEN_VERSION
            ? new Continuation(sector.getLong(72), sector.getInt(80))
            : null);
  }

  private static int crc(ByteBuffer buffer, int start) {
    CRC32C crc = new CRC32C();
    crc.update(buffer.duplicate().position(start).limit(start + Layout.SEGMENT_HEADER_BYTES));
    return (int) crc.getValue();
  }
}
