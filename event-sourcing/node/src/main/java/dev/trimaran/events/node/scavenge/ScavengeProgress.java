package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.events.core.model.EventId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * This node's progress in the latest scavenge (cleanup of deleted events). The progress is stored
 * in a small single-block file that is overwritten in place. If the file is lost or only partly
 * written, the scavenge starts over. That only costs time, because processing a log segment again
 * is harmless.
 *
 * @param scavengeId the scavenge id
 * @param entry the index of the last log entry in the segments processed so far
 * @param saved the number of bytes freed
 * @param nanos the time spent working, in nanoseconds
 * @param ended whether the end of the scavenge has been recorded
 */
record ScavengeProgress(EventId scavengeId, long entry, long saved, long nanos, boolean ended) {

  static final ScavengeProgress NONE = new ScavengeProgress(new EventId(0, 0), 0, 0, 0, true);

  private static final String PATH = "scavenge/progress";
  private static final long MAGIC = 0x5452494d53435631L; // "TRIMSCV1"
  private static final int FILE_BYTES = 64;
  private static final int CRC_OFFSET = 8;

  static ScavengeProgress started(EventId scavengeId) {
    return new ScavengeProgress(scavengeId, 0, 0, 0, false);
  }

  ScavengeProgress with(long lastEntry, long addedBytes, long addedNanos) {
    return new ScavengeProgress(
        scavengeId, lastEntry, saved + addedBytes, nanos + addedNanos, ended);
  }

  ScavengeProgress end() {
    return new ScavengeProgress(scavengeId, entry, saved, nanos, true);
  }

  /**
   * Reads the progress file, blocking until the read completes. Returns {@link #NONE} if the file
   * is missing or corrupt.
   */
  static ScavengeProgress read(Disk disk) throws IOException {
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    try {
      ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES);
      boolean complete = file.read(0, bytes) == FILE_BYTES;
      return complete && bytes.getLong(0) == MAGIC ? decode(bytes) : NONE;
    } finally {
      file.close();
    }
  }

  /**
   * Writes the file. A full disk is ignored, because losing the file only costs time. Any other
   * failure indicates a failing disk.
   *
   * @param onFailure called on a disk thread if writing or syncing the file fails
   */
  void save(Disk disk, Consumer<IOException> onFailure) throws IOException {
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    file.write(
        0,
        encode(),
        writeFailure -> {
          if (writeFailure == null) {
            sync(file, onFailure);
          } else {
            file.close();
            if (writeFailure instanceof DiskFullException) { // the next save writes it again
              disk.delete(
                  PATH, Disk.IoQueue.BULK, deleteFailure -> report(deleteFailure, onFailure));
            } else {
              onFailure.accept(writeFailure);
            }
          }
        });
  }

  private static void sync(DiskFile file, Consumer<IOException> onFailure) {
    file.sync(failure -> {
      file.close();
      report(failure, onFailure);
    });
  }

  private static void report(@Nullable IOException failure, Consumer<IOException> onFailure) {
    if (failure != null) {
      onFailure.accept(failure);
    }
  }

  private static ScavengeProgress decode(ByteBuffer bytes) {
    int stored = bytes.getInt(CRC_OFFSET);
    bytes.putInt(CRC_OFFSET, 0).rewind();
    if (stored != Digests.crc32c(bytes)) {
      return NONE;
    }
    return new ScavengeProgress(
        new EventId(bytes.getLong(16), bytes.getLong(24)),
        bytes.getLong(32),
        bytes.getLong(40),
        bytes.getLong(48),
        bytes.getLong(56) == 1);
  }

  private ByteBuffer encode() {
    ByteBuffer bytes =
        ByteBuffer.allocate(FILE_BYTES)
            .putLong(MAGIC)
            .putLong(0)
            .putLong(scavengeId.high())
            .putLong(scavengeId.low())
            .putLong(entry)
            .putLong(saved)
            .putLong(nanos)
            .putLong(ended ? 1 : 0)
            .flip();
    return bytes.putInt(CRC_OFFSET, Digests.crc32c(bytes));
  }
}
