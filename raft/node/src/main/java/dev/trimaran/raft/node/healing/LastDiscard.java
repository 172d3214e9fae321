package dev.trimaran.raft.node.healing;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.disk.BlockingDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code member/healed}, which records when the node last discarded damaged files. It
 * holds the time in milliseconds since 1970 (u64), followed by its complement as a checksum. A
 * missing or unreadable file only permits an earlier discard.
 */
public final class LastDiscard {

  public static final String PATH = "member/healed";

  private static final int FILE_BYTES = 2 * Long.BYTES;

  private LastDiscard() {}

  /** Returns the recorded time, or null if there is none. This method blocks. */
  public static @Nullable Long read(Disk disk) throws IOException {
    if (!disk.exists(PATH)) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES);
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    try {
      boolean isIntact = file.read(0, bytes) == FILE_BYTES && bytes.getLong(0) == ~bytes.getLong(8);
      return isIntact ? bytes.getLong(0) : null;
    } catch (IOException e) {
      return null;
    } finally {
      file.close();
    }
  }

  /** Records a time durably. This method blocks. */
  public static void write(Disk disk, long timeMs) throws IOException {
    BlockingDisk blocking = new BlockingDisk(disk);
    ByteBuffer bytes = ByteBuffer.allocate(FILE_BYTES).putLong(timeMs).putLong(~timeMs).flip();
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    try {
      blocking.await(done -> file.write(0, bytes, done));
      blocking.await(file::sync);
    } finally {
      file.close();
    }
    blocking.syncDirectoryOf(PATH);
  }
}
