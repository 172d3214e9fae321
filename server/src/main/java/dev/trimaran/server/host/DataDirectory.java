package dev.trimaran.server.host;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.base.file.FileTrees;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.server.tls.ServerTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Checks whether a server's data directory is empty, contains data, or holds an incomplete restore
 * of a backup.
 *
 * <p>A restore cannot prepare the data elsewhere and then rename it into place, because the data
 * directory may be a mount point or a symbolic link. Instead, the restore writes directly into the
 * directory, and a marker file prevents servers from starting until the restore is complete.
 */
public final class DataDirectory {

  private static final String MARKER_FILE = "restore.unfinished";

  /**
   * The names of files and directories that do not count as data. {@code FileDisk} or the file
   * system creates them, or the node creates them for its self-signed certificates.
   */
  private static final Set<String> NON_DATA_FILES =
      Set.of(".lock", ".trash", "lost+found", ServerTls.DIRECTORY);

  private DataDirectory() {}

  static boolean isEmpty(Path directory) throws IOException {
    return content(directory).isEmpty();
  }

  /** Rejects a directory that an interrupted restore has left incomplete. */
  public static void requireComplete(Path directory) throws IOException {
    if (Files.exists(directory.resolve(MARKER_FILE))) {
      throw new IOException(
          "the data directory "
              + directory
              + " contains only part of a backup, because a restore was interrupted. Run the same"
              + " command with --restore-events BACKUP or --restore BACKUP again to restart the restore");
    }
  }

  /**
   * Throws an exception unless the directory is empty or was left behind by an interrupted restore.
   */
  public static void requireRestorable(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(MARKER_FILE)) && !isEmpty(directory)) {
      throw new IOException(
          "the data directory "
              + directory
              + " is not empty, and a backup can be restored only into a new cluster; choose"
              + " another --data-dir, or rename this directory");
    }
  }

  /**
   * Prepares the directory for a restore. Creates the directory if necessary, writes the marker
   * file, and removes the files of any earlier attempt.
   */
  public static void beginRestore(Path directory) throws IOException {
    try (FileDisk _ = FileDisk.open(directory, "restore")) {
      requireRestorable(directory);
      Files.write(directory.resolve(MARKER_FILE), new byte[0]);
      DurableFiles.syncDirectory(directory);
      for (Path file : content(directory)) {
        if (!file.endsWith(MARKER_FILE)) {
          FileTrees.delete(file);
        }
      }
    }
  }

  /** Syncs the directory and removes the marker, which allows servers to start. */
  public static void endRestore(Path directory) throws IOException {
    DurableFiles.syncDirectory(directory);
    DurableFiles.delete(directory.resolve(MARKER_FILE));
  }

  private static List<Path> content(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files
          .filter(file -> !NON_DATA_FILES.contains(String.valueOf(file.getFileName())))
          .toList();
    }
  }
}
