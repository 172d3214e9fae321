package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code wal/end}, which records a lower bound on the durable length of the log. Without
 * it, recovery would mistake a corrupt last batch for a torn write and could not detect a truncated
 * file. It is written at shutdown, and once per second while the log grows.
 *
 * <p>The format is big-endian: magic u64, version u32, CRC u32 (computed with this field zeroed),
 * cluster u64, group u64, node u64, segment number u64, and the sequence u64 of that segment's last
 * durable batch. This is smaller than a sector, so writes are atomic. The bound never becomes
 * wrong, so an outdated, missing or unreadable file is harmless and only detects less damage.
 */
final class EndFile {

  /** A batch that is known to be durable. */
  record End(long segment, long sequence) {}

  static final String PATH = Layout.DIRECTORY + "/end";

  private static final long MAGIC = 0x5452494d454e4431L; // "TRIMEND1"
  private static final int VERSION = 1;
  private static final int CRC_AT = 12;
  private static final int BYTES = 56;

  private final Disk disk;
  private final StorageIdentity identity;
  private @Nullable DiskFile file;
  private @Nullable End stored;

  /** Set after a failed write, because the file must then be reopened. */
  private volatile boolean broken;

  EndFile(Disk disk, StorageIdentity identity) {
    this.disk = disk;
    this.identity = identity;
  }

  /** Returns the recorded bound, or null if the file is missing or unusable. This method blocks. */
  static @Nullable End read(Disk disk, StorageIdentity identity) throws IOException {
    if (!disk.exists(PATH)) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    try {
      file.read(0, bytes);
    } catch (IOException e) {
      return null; // a bad sector
    } finally {
      file.close();
    }
    if (bytes.flip().remaining() < BYTES) {
      return null;
    }
    End end = new End(bytes.getLong(40), bytes.getLong(48));
    return bytes.equals(encode(identity, end)) ? end : null;
  }

  /**
   * Writes the bound if it has changed. A failure is harmless, because the old bound is still
   * valid.
   */
  void write(End end) {
    if (broken) {
      close();
      file = null;
      stored = null;
      broken = false;
    }
    if (end.equals(stored)) {
      return;
    }
    stored = end;
    try {
      DiskFile to = file == null ? disk.open(PATH, Disk.IoQueue.BULK) : file;
      file = to;
      to.write(0, encode(identity, end), this::done);
      to.sync(this::done);
    } catch (IOException e) {
      stored = null; // too many files are open: the next call writes it
    }
  }

  private void done(@Nullable IOException failure) {
    if (failure != null) {
      broken = true;
    }
  }

  void close() {
    if (file != null) {
      file.close();
    }
  }

  private static ByteBuffer encode(StorageIdentity identity, End end) {
    ByteBuffer bytes =
        ByteBuffer.allocate(BYTES)
            .putLong(MAGIC)
            .putInt(VERSION)
            .putInt(0)
            .putLong(identity.clusterId())
            .putLong(identity.group())
            .putLong(identity.node().value())
            .putLong(end.segment())
            .putLong(end.sequence())
            .flip();
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate());
    return bytes.putInt(CRC_AT, (int) crc.getValue());
  }
}
