package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import java.util.List;

/**
 * The name of a snapshot file, which identifies a committed entry even if the file is unreadable.
 *
 * @param index the index of the snapshot's last entry
 * @param term the term of that entry
 */
public record SnapshotFile(long index, long term) {

  /** The directory of the snapshot files. */
  public static final String DIRECTORY = Format.DIRECTORY;

  /** Returns the snapshot files on a disk, oldest first. This method blocks. */
  public static List<SnapshotFile> list(Disk disk) throws IOException {
    return disk.list(DIRECTORY).stream()
        .filter(Format::isSnapshot)
        .map(name -> new SnapshotFile(Format.index(name), Format.term(name)))
        .toList();
  }

  /** Starts to delete the snapshots that are older than the snapshot at {@code path}. */
  public static void deleteBefore(Disk disk, String path) throws IOException {
    for (SnapshotFile older : list(disk)) {
      if (older.path().compareTo(path) < 0) {
        disk.delete(older.path(), Disk.IoQueue.BULK, failure -> {});
      }
    }
  }

  public String path() {
    return Format.path(index, term);
  }
}
