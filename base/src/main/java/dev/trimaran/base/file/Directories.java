package dev.trimaran.base.file;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Operations on directories that differ between operating systems. */
public final class Directories {

  private Directories() {}

  /**
   * Whether the path is on a file system with the rules of Windows: a directory cannot be opened,
   * and a file that is open cannot be replaced. Every other platform of the JDK is a POSIX system.
   */
  public static boolean hasWindowsRules(Path path) {
    return System.getProperty("os.name", "").startsWith("Windows")
        || !path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /**
   * Makes the names in a directory durable. Windows has no such call; there this does nothing and
   * relies on the journal of NTFS, as PostgreSQL and Lucene do.
   */
  public static void sync(Path directory) throws IOException {
    if (!hasWindowsRules(directory)) {
      try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
  }
}
