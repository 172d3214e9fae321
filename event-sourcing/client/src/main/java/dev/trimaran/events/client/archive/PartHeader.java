package dev.trimaran.events.client.archive;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/**
 * The header of a part, which is one file of a backup. The header is 48 bytes, big-endian.
 *
 * <pre>
 *   offset  bytes  content
 *        0      8  magic number: "TRIMBKP1"
 *        8      4  format version (1)
 *       12      4  final checksum of the previous part, or 0 for the first part
 *       16      8  cluster id
 *       24      8  part number, starting at 1
 *       32      8  index of the first entry
 *       40      8  zero
 * </pre>
 *
 * @param previousChecksum the final checksum of the previous part
 */
record PartHeader(int previousChecksum, long clusterId, long number, long firstIndex) {

  static final int BYTES = 48;

  private static final long MAGIC = 0x5452494d424b5031L;
  private static final int VERSION = 1;

  void write(DataOutputStream out) throws IOException {
    out.writeLong(MAGIC);
    out.writeInt(VERSION);
    out.writeInt(previousChecksum);
    out.writeLong(clusterId);
    out.writeLong(number);
    out.writeLong(firstIndex);
    out.writeLong(0);
  }

  /**
   * Reads a header.
   *
   * @throws IllegalArgumentException if the header is malformed
   */
  static PartHeader read(DataInputStream in) throws IOException {
    if (in.readLong() != MAGIC) {
      throw new IllegalArgumentException("it is not part of a Trimaran event store backup");
    }
    int version = in.readInt();
    if (version != VERSION) {
      throw new IllegalArgumentException(
          "it has format version " + version + ", but this release reads only version " + VERSION);
    }
    PartHeader header = new PartHeader(in.readInt(), in.readLong(), in.readLong(), in.readLong());
    in.readLong();
    return header;
  }
}
