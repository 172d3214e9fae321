package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * An open file of the append-only log. If a write fails because the disk is full, call {@link
 * #reopen} before writing again.
 */
final class LogFile {

  private final Disk disk;
  private final long generation;
  private @Nullable DiskFile current;

  /**
   * Opens the file, and blocks until it is open. If the disk has no room for a new file, its first
   * write tries again.
   */
  LogFile(Disk disk, long generation) throws IOException {
    this.disk = disk;
    this.generation = generation;
    try {
      current = open();
    } catch (DiskFullException e) {
      current = null;
    }
  }

  private DiskFile open() throws IOException {
    return disk.open(Layout.log(generation), Disk.IoQueue.LOG);
  }

  DiskFile current() throws IOException {
    if (current == null) {
      current = open();
    }
    return current;
  }

  void reopen() throws IOException {
    close();
    current = open();
  }

  void close() {
    if (current != null) {
      current.close();
    }
  }
}
