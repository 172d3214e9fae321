package dev.trimaran.simulation.decorator;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A disk decorator that verifies that callers use the disk correctly. Callers must not modify a
 * buffer while it is being written, must not use a closed file, and must sync a file before
 * renaming it. This class also checks that the underlying disk completes each operation only once.
 */
public final class AssertingDisk implements Disk {

  private final Disk disk;

  /** The paths that have been written since their last sync. */
  private final Map<String, Boolean> unsynced = new HashMap<>();

  /** Wraps {@code disk}. */
  public AssertingDisk(Disk disk) {
    this.disk = disk;
  }

  @Override
  public List<String> list(String directory) throws IOException {
    return disk.list(directory);
  }

  @Override
  public boolean exists(String path) throws IOException {
    return disk.exists(path);
  }

  @Override
  public DiskFile open(String path, IoQueue queue) throws IOException {
    return new AssertingFile(disk.open(path, queue), this);
  }

  @Override
  public void rename(String from, String to, IoQueue queue, Completion completion) {
    synchronized (unsynced) {
      Checks.that(
          !unsynced.containsKey(from), "a file must be synced before it is renamed: " + from);
      unsynced.remove(to);
    }
    disk.rename(from, to, queue, once(completion));
  }

  @Override
  public void delete(String path, IoQueue queue, Completion completion) {
    synchronized (unsynced) {
      unsynced.remove(path);
    }
    disk.delete(path, queue, once(completion));
  }

  @Override
  public void syncDirectory(String directory, IoQueue queue, Completion completion) {
    disk.syncDirectory(directory, queue, once(completion));
  }

  @Override
  public long usableBytes() throws IOException {
    return disk.usableBytes();
  }

  void markUnsynced(String path) {
    synchronized (unsynced) {
      unsynced.put(path, true);
    }
  }

  void markSynced(String path) {
    synchronized (unsynced) {
      unsynced.remove(path);
    }
  }

  static Completion once(Completion completion) {
    boolean[] done = new boolean[1];
    return failure -> {
      Checks.that(!done[0], "an operation must complete only once");
      done[0] = true;
      completion.done(failure);
    };
  }
}
