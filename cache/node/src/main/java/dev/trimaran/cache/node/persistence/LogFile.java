package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;

/**
 * An open file of the append-only log. If a write fails because the disk is full, call {@link
 * #reopen} before writing again.
 */
final class LogFile {

  private final Disk disk;
  private final long generation;
  private DiskFile current;

  /** Opens the file, and blocks until it is open. */
  LogFile(Disk disk, long generation) throws IOException {
    this.disk = disk;
    this.generation = generation;
    current = disk.open(Layout.log(generation), Disk.IoQueue.LOG);
  }

  DiskFile current() {
    return current;
  }

  void reopen() throws IOException {
    current.close();
    current = disk.open(Layout.log(generation), Disk.IoQueue.LOG);
  }

  void close() {
    current.close();
  }
}
