package dev.trimaran.raft.node.wal;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the index files of a log that is never compacted. The log is stored in segment
 * files. Each full segment has one index file, which is written once, in the background.
 *
 * <p>An index file holds a summary of the segment ({@link SegmentSeal}) and a sparse index, which
 * gives the file offsets of some of the entries. It also holds the segment's salt, a random number
 * that changes whenever the segment is rewritten. An outdated index file can therefore be detected.
 * All of this data is derived from the segment, so a missing or unreadable index file can be
 * rebuilt.
 */
final class IndexFile {

  private static final long MAGIC = 0x5452494d49445831L; // "TRIMIDX1"
  private static final int HEADER_BYTES = 128;
  private static final int CRC_OFFSET = 12;

  private final Disk disk;
  private final StorageIdentity identity;

  IndexFile(Disk disk, StorageIdentity identity) {
    this.disk = disk;
    this.identity = identity;
  }

  /**
   * Writes the index file of a segment. If this fails, the next startup reads the whole segment
   * instead.
   */
  void write(SegmentSeal seal, OffsetIndex index) {
    String path = Layout.indexPath(seal.number());
    String temporary = path + ".tmp";
    ByteBuffer bytes = encode(seal, index);
    try {
      DiskFile file = disk.open(temporary, Disk.IoQueue.BULK);
      file.truncate(0, failure -> {});
      file.write(0, bytes, failure -> {});
      file.sync(failure -> {
        if (failure == null) {
          disk.rename(temporary, path, Disk.IoQueue.BULK, _ -> {});
        }
      });
      file.close();
    } catch (IOException e) {
      disk.delete(temporary, Disk.IoQueue.BULK, failure -> {});
    }
  }

  /** Encodes the content of the file. */
  ByteBuffer encode(SegmentSeal seal, OffsetIndex index) {
    ByteBuffer positions = index.encode();
    ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + positions.remaining());
    return bytes.put(header(seal, positions)).put(positions).flip();
  }

  /**
   * Reads the summary of a segment from its index file. Returns null if the index file is missing,
   * is unreadable or belongs to another segment. This method blocks.
   */
  @Nullable SegmentSeal seal(long number, long salt) throws IOException {
    ByteBuffer header = read(number, 0, HEADER_BYTES);
    return header == null ? null : decode(header, number, salt);
  }

  /**
   * Reads the sparse index of a segment. Returns null in the same cases as {@link #seal}. This
   * method blocks.
   */
  @Nullable OffsetIndex positions(long number, long salt) throws IOException {
    ByteBuffer header = read(number, 0, HEADER_BYTES);
    if (header == null || decode(header, number, salt) == null) {
      return null;
    }
    ByteBuffer positions = read(number, HEADER_BYTES, header.getInt(112));
    return positions == null || crc(positions) != header.getInt(116)
        ? null
        : OffsetIndex.decode(positions);
  }

  private @Nullable ByteBuffer read(long number, long position, int length) throws IOException {
    String path = Layout.indexPath(number);
    if (length < 0 || !disk.exists(path)) {
      return null;
    }
    DiskFile file = disk.open(path, Disk.IoQueue.BULK);
    try {
      if (position + length > file.size()) {
        return null;
      }
      ByteBuffer bytes = ByteBuffer.allocate(length);
      file.read(position, bytes);
      return bytes.flip();
    } catch (IOException e) {
      return null; // treat an unreadable file as missing
    } finally {
      file.close();
    }
  }

  private ByteBuffer header(SegmentSeal seal, ByteBuffer positions) {
    NodeId vote = seal.hardState().vote();
    ByteBuffer bytes =
        ByteBuffer.allocate(HEADER_BYTES)
            .putLong(MAGIC)
            .putInt(Layout.VERSION)
            .putInt(0)
            .putLong(identity.clusterId())
            .putLong(identity.group())
            .putLong(identity.node().value())
            .putLong(seal.number())
            .putLong(seal.salt())
            .putLong(seal.firstIndex())
            .putLong(seal.lastIndex())
            .putLong(seal.hardState().term())
            .putLong(vote == null ? 0 : vote.value())
            .putLong(seal.position())
            .putLong(seal.sequence())
            .putInt(seal.crc())
            .putInt(0)
            .putInt(positions.remaining())
            .putInt(crc(positions));
    bytes.position(0).limit(HEADER_BYTES);
    return bytes.putInt(CRC_OFFSET, crc(bytes));
  }

  private @Nullable SegmentSeal decode(ByteBuffer header, long number, long salt) {
    if (header.remaining() < HEADER_BYTES
        || header.getLong(0) != MAGIC
        || header.getInt(8) != Layout.VERSION) {
      return null;
    }
    int stored = header.getInt(CRC_OFFSET);
    header.putInt(CRC_OFFSET, 0);
    boolean valid = crc(header) == stored;
    var owner =
        new StorageIdentity(header.getLong(16), header.getLong(24), new NodeId(header.getLong(32)));
    if (!valid
        || !owner.equals(identity)
        || header.getLong(40) != number
        || header.getLong(48) != salt) {
      return null;
    }
    long vote = header.getLong(80);
    return new SegmentSeal(
        number,
        salt,
        header.getLong(56),
        header.getLong(64),
        new HardState(header.getLong(72), vote == 0 ? null : new NodeId(vote)),
        header.getLong(88),
        header.getLong(96),
        header.getInt(104));
  }

  private static int crc(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }
}
