package dev.trimaran.io.disk;

import dev.trimaran.base.port.DiskFullException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Distinguishes a full disk from a failing disk. Java throws the same exception type for both, and
 * the system's message may be localized, so this class checks both the message and the free space.
 */
final class DiskFullCheck {

  private DiskFullCheck() {}

  /**
   * Returns a {@link dev.trimaran.base.port.DiskFullException} if the disk is full, and the
   * original exception otherwise.
   *
   * @param path the path of the file, relative to its disk
   * @param directory the directory that contains the file
   * @param requiredBytes the number of bytes that the operation tried to write
   */
  static IOException classify(IOException failure, String path, Path directory, int requiredBytes) {
    String message = String.valueOf(failure.getMessage());
    boolean full =
        message.contains("No space left on device")
            || message.contains("not enough space on the disk") // Windows
            || message.contains("quota exceeded")
            || usableBytes(directory) < requiredBytes;
    return full ? new DiskFullException(path, failure) : failure;
  }

  private static long usableBytes(Path directory) {
    try {
      return Files.getFileStore(directory).getUsableSpace();
    } catch (IOException e) {
      return Long.MAX_VALUE; // a failing disk must not be classified as full
    }
  }
}
