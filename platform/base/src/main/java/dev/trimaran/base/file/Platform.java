package dev.trimaran.base.file;

import java.nio.file.Path;

/** Detects differences between operating systems. */
public final class Platform {

  private Platform() {}

  public static boolean isWindows() {
    return System.getProperty("os.name", "").startsWith("Windows");
  }

  /**
   * Returns whether the path is on a file system with Windows semantics, where a directory cannot
   * be opened or synced and an open file cannot be replaced. A false result means that POSIX
   * semantics apply.
   */
  public static boolean hasWindowsRules(Path path) {
    return isWindows() || !path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }
}
