package dev.trimaran.base.file;

import java.nio.file.Path;

/** Differences between the file systems of operating systems. */
public final class Platform {

  private Platform() {}

  /**
   * Whether the path is on a file system with the rules of Windows: a directory cannot be opened or
   * synced, and an open file cannot be replaced. Every other platform of the JDK is a POSIX system.
   */
  public static boolean hasWindowsRules(Path path) {
    return System.getProperty("os.name", "").startsWith("Windows")
        || !path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
