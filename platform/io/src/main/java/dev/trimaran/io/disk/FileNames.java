package dev.trimaran.io.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Renames and deletes files with POSIX semantics on every platform. A file can be replaced or
 * deleted while it is open, open channels keep the old content, and the name can be reused
 * immediately.
 */
sealed interface FileNames extends Closeable permits PosixFileNames, WindowsFileNames {

  /** An operation that finds files by their names. */
  @FunctionalInterface
  interface Lookup<T> {
    T run() throws IOException;
  }

  /**
   * Runs a lookup atomically with respect to renames. The lookup never observes a partly completed
   * rename.
   */
  <T> T lookUp(Lookup<T> lookup) throws IOException;

  /**
   * Acquires any resources that {@link #sync} will need for a directory. Called before a file in
   * that directory is opened.
   */
  void prepare(Path directory) throws IOException;

  /** Renames a file, replacing the target. After a crash the target is the old or the new file. */
  void rename(Path source, Path target) throws IOException;

  /** Deletes a file if it exists. */
  void delete(Path file) throws IOException;

  /** Makes the entries of a directory durable. */
  void sync(Path directory) throws IOException;
}
