package dev.trimaran.base.file;

import java.nio.file.Path;

/** Detects file system differences between operating systems. */
public final class Platform {

  private Platform() {}

  /**
   * Returns whether the path is on a file system with Windows semantics, where a directory cannot
   * be opened or synced and an open file cannot be replaced. A false result means that POSIX
   * semantics apply.
   */
  public static boolean hasWindowsRules(Path path) {
    return System.getProperty("os.name", "").startsWith("Windows")
        || !path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
