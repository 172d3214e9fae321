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
  private DiskFile now;

  /** Opens the file. Blocks. */
  LogFile(Disk disk, long generation) throws IOException {
    this.disk = disk;
    this.generation = generation;
    now = disk.open(Layout.log(generation), Disk.IoQueue.LOG);
  }

  DiskFile now() {
    return now;
  }

  void openAnew() throws IOException {
    now.close();
    now = disk.open(Layout.log(generation), Disk.IoQueue.LOG);
  }

  void close() {
    now.close();
  }
}
