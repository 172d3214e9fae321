package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;

/**
 * A file of the append-only log. It must be reopened after a write fails because the disk is full.
 */
final class LogFile {

  private final Disk disk;
  private final long generation;
  private DiskFile current;

  /** Opens the file. Blocks. */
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
