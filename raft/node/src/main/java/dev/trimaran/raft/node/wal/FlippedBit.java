package dev.trimaran.raft.node.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Tells a corrupted last batch from a torn write. A crash loses whole sectors. An invalid batch
 * that differs from a valid batch in a single bit was therefore written completely, and may have
 * been acknowledged. Treating it as a torn write could lose a committed entry, because the node
 * would vote for a candidate that lacks the entry.
 */
final class FlippedBit {

  /** The CRC-32C polynomial, with the least significant bit first. */
  private static final int POLYNOMIAL = 0x82F63B78;

  private static final int SECTOR_BYTES = Layout.SEGMENT_HEADER_BYTES;

  private FlippedBit() {}

  /** Returns whether inverting one bit would make the batch at {@code position} valid. */
  static boolean explains(SegmentReader reader, long position, long salt) throws IOException {
    if (position + Layout.BATCH_HEADER_BYTES > reader.size()) {
      return false;
    }
    ByteBuffer header = ByteBuffer.allocate(Layout.BATCH_HEADER_BYTES);
    header.put(reader.view(position, Layout.BATCH_HEADER_BYTES));
    for (int bit = 0; bit < Layout.BATCH_HEADER_BYTES * Byte.SIZE; bit++) {
      ByteBuffer other = ByteBuffer.wrap(header.array().clone());
      other.array()[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      if (isPlausible(reader, position, other, salt) && syndrome(reader, position, other) == 0) {
        return !isInBlankSector(reader, position, other, bit / Byte.SIZE);
      }
    }
    if (!isPlausible(reader, position, header, salt)) {
      return false;
    }
    // A CRC is linear, so each flipped bit changes it by a value that depends only on the distance
    // of that bit from the end. This loop generates those values, starting with the last bit.
    int syndrome = syndrome(reader, position, header);
    int change = 1;
    for (long bit = (long) length(header) * Byte.SIZE - 1; bit >= 0; bit--) {
      change = (change >>> 1) ^ (-(change & 1) & POLYNOMIAL);
      if (change == syndrome) {
        return !isInBlankSector(
            reader, position, header, Layout.BATCH_HEADER_BYTES + bit / Byte.SIZE);
      }
    }
    return false;
  }

  private static int length(ByteBuffer header) {
    return header.getInt(Layout.BATCH_LENGTH_OFFSET);
  }

  private static boolean isPlausible(
      SegmentReader reader, long position, ByteBuffer header, long salt) {
    int length = length(header);
    return header.getLong(0) == salt
        && length >= 0
        && length % Layout.ALIGNMENT == 0
        && position + Layout.BATCH_HEADER_BYTES + length <= reader.size();
  }

  /** Returns the difference between the computed and the stored CRC of a batch with this header. */
  private static int syndrome(SegmentReader reader, long position, ByteBuffer header)
      throws IOException {
    CRC32C crc = new CRC32C();
    crc.update(header.array(), 0, Layout.BATCH_CRC_OFFSET);
    crc.update(reader.view(position + Layout.BATCH_HEADER_BYTES, length(header)));
    return (int) crc.getValue() ^ header.getInt(Layout.BATCH_CRC_OFFSET);
  }

  /** A lost sector looks like a flipped bit if the batch had only one set bit in that sector. */
  private static boolean isInBlankSector(
      SegmentReader reader, long position, ByteBuffer header, long offset) throws IOException {
    long sector = (position + offset) / SECTOR_BYTES * SECTOR_BYTES;
    long from = Math.max(position, sector);
    long to =
        Math.min(position + Layout.BATCH_HEADER_BYTES + length(header), sector + SECTOR_BYTES);
    int bytes = (int) (to - from);
    return reader.view(from, bytes).equals(ByteBuffer.allocate(bytes));
  }
}
