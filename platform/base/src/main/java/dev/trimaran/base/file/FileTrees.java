package dev.trimaran.base.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Operations on a directory with everything in it. */
public final class FileTrees {

  private FileTrees() {}

  /**
   * Deletes a file or a directory tree, if it exists. A symbolic link is deleted, not followed. The
   * deletion is not synced to disk.
   */
  public static void delete(Path root) throws IOException {
    if (Files.notExists(root, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> parentsFirst = Files.walk(root)) {
      for (Path file : parentsFirst.toList().reversed()) {
        Files.deleteIfExists(file);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
