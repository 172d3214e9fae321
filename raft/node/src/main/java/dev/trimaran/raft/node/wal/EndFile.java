package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code wal/end}, which records how far the write-ahead log is known to be durable. The
 * log is a series of segment files, and each segment contains numbered batches of entries. This
 * file stores the segment number and the sequence number of a batch that has been synced.
 *
 * <p>If recovery finds that the log ends before the recorded batch, then durable data has been
 * lost. Without this file, recovery could not distinguish a corrupt last batch or a truncated
 * segment from a write that a crash interrupted. It would silently accept the shorter log.
 *
 * <p>The file is written at shutdown, and once per second while the log grows. The log may
 * therefore extend beyond the recorded batch. If this file is outdated, missing or unreadable, some
 * damage may go undetected, but an intact log is never reported as damaged.
 *
 * <p>The format is big-endian: magic u64, version u32, CRC u32 (computed with this field zeroed),
 * cluster ID u64, group ID u64, node ID u64, segment number u64, and batch sequence number u64. The
 * file is smaller than a disk sector, so each write is atomic.
 */
final class EndFile {

  /**
   * A batch that is known to be durable, identified by its segment number and its sequence number.
   */
  record End(long segment, long sequence) {}

  static final String PATH = Layout.DIRECTORY + "/end";

  private static final long MAGIC = 0x5452494d454e4431L; // "TRIMEND1"
  private static final int VERSION = 1;
  private static final int CRC_OFFSET = 12;
  private static final int FILE_BYTES = 56;

  private final Disk disk;
  private final StorageIdentity identity;
  private @Nullable DiskFile file;
  private @Nullable End stored;

  /**
   * Whether the last write or sync failed, in which case the file must be reopened before the next
   * write.
   */
  private volatile boolean needsReopen;

  EndFile(Disk disk, StorageIdentity identity) {
    this.disk = disk;
    this.identity = identity;
  }

  /**
   * Returns the batch that the file records as durable, or null if the file is missing or unusable.
   * This method blocks.
   */
  static @Nullable End read(Disk disk, StorageIdentity identity) throws IOException {
    if (!disk.exists(PATH)) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES);
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    try {
      file.read(0, bytes);
    } catch (IOException e) {
      return null; // treat an unreadable file as missing
    } finally {
      file.close();
    }
    if (bytes.flip().remaining() < FILE_BYTES) {
      return null;
    }
    End end = new End(bytes.getLong(40), bytes.getLong(48));
    return bytes.equals(encode(identity, end)) ? end : null;
  }

  /**
   * Records the given batch as durable, unless the file already records that batch. A failed write
   * is harmless, because the previously recorded batch is still durable.
   */
  void write(End end) {
    if (needsReopen) {
      close();
      file = null;
      stored = null;
      needsReopen = false;
    }
    if (end.equals(stored)) {
      return;
    }
    stored = end;
    try {
      DiskFile openFile = file == null ? disk.open(PATH, Disk.IoQueue.BULK) : file;
      file = openFile;
      openFile.write(0, encode(identity, end), this::onComplete);
      openFile.sync(this::onComplete);
    } catch (IOException e) {
      stored = null; // the file could not be opened; the next call retries
    }
  }

  private void onComplete(@Nullable IOException failure) {
    if (failure != null) {
      needsReopen = true;
    }
  }

  void close() {
    if (file != null) {
      file.close();
    }
  }

  private static ByteBuffer encode(StorageIdentity identity, End end) {
    ByteBuffer bytes =
        ByteBuffer.allocate(FILE_BYTES)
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
    return bytes.putInt(CRC_OFFSET, (int) crc.getValue());
  }
}
