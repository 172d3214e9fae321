package dev.trimaran.events.node.machine;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.events.core.stream.SipHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The secret key that this node uses to hash stream names. The key is generated once per data
 * directory and stored there. It prevents hash flooding: a client that knew the key could choose
 * stream names and event ids that all collide, which would make appends progressively slower.
 *
 * <p>Each node has its own key, because hashes never leave the node. If the key file is lost or
 * only partly written, no data is lost. The node generates a new key, finds that its snapshot was
 * written with a different key, and replays the log.
 */
public final class NameKey {

  private static final String DIRECTORY = "names";
  private static final String PATH = DIRECTORY + "/key";
  private static final long MAGIC = 0x5452494d4b455931L; // "TRIMKEY1"
  private static final int FILE_BYTES = 32;
  private static final int CRC_OFFSET = 24;

  private NameKey() {}

  /**
   * Returns the hash function for a data directory, creating the key if necessary. This method
   * blocks while it reads the key file.
   *
   * @param generator generates a key if the directory has none
   * @param onFailure called if writing or syncing the key file fails, in which case the node must
   *     stop
   */
  public static SipHash of(Disk disk, Supplier<SipHash> generator, Consumer<IOException> onFailure)
      throws IOException {
    DiskFile file = disk.open(PATH, Disk.IoQueue.BULK);
    ByteBuffer stored = ByteBuffer.allocate(FILE_BYTES);
    boolean complete = file.read(0, stored) == FILE_BYTES;
    if (complete && stored.getLong(0) == MAGIC && stored.getInt(CRC_OFFSET) == crc(stored)) {
      file.close();
      return new SipHash(stored.getLong(8), stored.getLong(16));
    }
    SipHash hash = generator.get();
    file.write(
        0,
        encode(hash),
        writeFailure -> {
          if (writeFailure == null) {
            file.sync(failure -> report(failure, onFailure));
          } else if (!(writeFailure
              instanceof DiskFullException)) { // the next start generates a new key
            onFailure.accept(writeFailure);
          }
          file.close();
        });
    disk.syncDirectory(DIRECTORY, Disk.IoQueue.BULK, failure -> report(failure, onFailure));
    return hash;
  }

  private static void report(@Nullable IOException failure, Consumer<IOException> onFailure) {
    if (failure != null) {
      onFailure.accept(failure);
    }
  }

  private static ByteBuffer encode(SipHash hash) {
    ByteBuffer bytes =
        ByteBuffer.allocate(FILE_BYTES).putLong(MAGIC).putLong(hash.key0()).putLong(hash.key1());
    return bytes.putInt(crc(bytes)).putInt(0).flip();
  }

  private static int crc(ByteBuffer bytes) {
    return Digests.crc32c(ByteBuffer.wrap(bytes.array(), 0, CRC_OFFSET));
  }
}
