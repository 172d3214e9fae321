package dev.trimaran.io.disk;

import dev.trimaran.base.port.DiskFullException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Distinguishes a full disk from a failing one. Java throws the same exception for both. So this
 * class looks at the message of the system, which may be in any language, and at the free space.
 */
final class DiskFullCheck {

  private DiskFullCheck() {}

  /**
   * The exception for a failed operation: a {@link dev.trimaran.base.port.DiskFullException}, or
   * the same.
   *
   * @param path as the disk's users know the file
   * @param directory the directory of the file
   * @param wanted bytes that were to be written
   */
  static IOException named(IOException failure, String path, Path directory, int wanted) {
    String words = String.valueOf(failure.getMessage());
    boolean full =
        words.contains("No space left on device")
            || words.contains("not enough space on the disk") // Windows
            || words.contains("quota exceeded")
            || usable(directory) < wanted;
    return full ? new DiskFullException(path, failure) : failure;
  }

  private static long usable(Path directory) {
    try {
      return Files.getFileStore(directory).getUsableSpace();
    } catch (IOException e) {
      return Long.MAX_VALUE; // the disk has a worse problem than no space
    }
  }
}
