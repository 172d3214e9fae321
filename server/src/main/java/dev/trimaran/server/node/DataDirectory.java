package dev.trimaran.server.node;

import dev.trimaran.events.client.archive.PrivateFiles;
import dev.trimaran.io.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A server's data directory as it is found: empty, in use, or half restored. A restore writes into
 * the directory itself, which may be a mounted disk or a link to one, so it can't be made elsewhere
 * and renamed; a mark keeps servers off until it is whole.
 */
final class DataDirectory {

  private static final String MARK = "restore.unfinished";

  /** What an empty directory may have: the files of the disk port and of the file system itself. */
  private static final Set<String> NO_DATA = Set.of(".lock", ".trash", "lost+found");

  private DataDirectory() {}

  static boolean isEmpty(Path directory) throws IOException {
    return content(directory).isEmpty();
  }

  /** Whether it has no more than the files of a cache, which may have been there first. */
  static boolean isEmptyBut(Path cache, Path directory) throws IOException {
    Path apart = cache.toAbsolutePath().normalize();
    return content(directory).stream()
        .allMatch(file -> apart.startsWith(file.toAbsolutePath().normalize()));
  }

  /** Refuses a directory of which a restore has written only a part. */
  static void requireWhole(Path directory) throws IOException {
    if (Files.exists(directory.resolve(MARK))) {
      throw new IOException(
          "the data directory "
              + directory
              + " contains only part of a backup, because a restore was interrupted. Run the same"
              + " command with --restore-events BACKUP again to restart the restore");
    }
  }

  /** Refuses a directory that has anything but what an earlier restore has left unfinished. */
  static void requireRestorable(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(MARK)) && !isEmpty(directory)) {
      throw new IOException(
          "the data directory "
              + directory
              + " is not empty, and a backup can be restored only into a new cluster; choose"
              + " another --data-dir, or move this directory away");
    }
  }

  /** Makes the directory when it is absent, marks it, and removes what an earlier try has left. */
  static void beginRestore(Path directory) throws IOException {
    try (FileDisk _ = FileDisk.open(directory, "restore")) {
      requireRestorable(directory);
      Files.write(directory.resolve(MARK), new byte[0]);
      PrivateFiles.force(directory);
      for (Path file : content(directory)) {
        if (!file.endsWith(MARK)) {
          delete(file);
        }
      }
    }
  }

  /** All is written and durable: servers may start on it. */
  static void endRestore(Path directory) throws IOException {
    PrivateFiles.force(directory);
    Files.delete(directory.resolve(MARK));
    PrivateFiles.force(directory);
  }

  private static List<Path> content(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (var files = Files.list(directory)) {
      return files.filter(file -> !NO_DATA.contains(String.valueOf(file.getFileName()))).toList();
    }
  }

  private static void delete(Path root) throws IOException {
    try (var files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
