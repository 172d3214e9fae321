package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.disk.BlockingDisk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots that a node finds at startup. Older snapshots are deleted only after a newer
 * snapshot and the log have been verified. A damaged snapshot is kept until a new snapshot replaces
 * it.
 *
 * @param intact the latest readable snapshot, or null if there is none
 * @param damaged the latest snapshot if it is damaged, otherwise null
 */
public record FoundSnapshot(SnapshotStore.@Nullable Stored intact, @Nullable Damaged damaged) {

  /**
   * A damaged snapshot, identified by the index and term in its file name.
   *
   * @param index the index of its last entry
   * @param term the term of that entry
   */
  public record Damaged(long index, long term, String path, DamagedFileException cause) {}

  /**
   * Finds the latest snapshot, and deletes temporary files. This method blocks.
   *
   * @throws IOException if the disk fails, or if a file belongs to another node or was written by a
   *     newer release
   */
  public static FoundSnapshot read(Disk disk, StorageIdentity identity) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String name : disk.list(Format.DIRECTORY)) {
      String path = Format.DIRECTORY + "/" + name;
      if (Format.isSnapshot(name)) {
        paths.add(path);
      } else if (name.endsWith(".tmp")) {
        // A late deletion could remove the next snapshot's temporary file. A failed one is
        // harmless.
        new BlockingDisk(disk)
            .await(done -> disk.delete(path, Disk.IoQueue.BULK, _ -> done.done(null)));
      }
    }
    Damaged damaged = null;
    while (!paths.isEmpty()) {
      String path = paths.removeLast();
      try (SnapshotReader reader = SnapshotReader.open(disk, path, identity)) {
        reader.verify();
        return new FoundSnapshot(new SnapshotStore.Stored(reader.meta(), path), damaged);
      } catch (DamagedFileException e) {
        damaged =
            damaged == null ? new Damaged(Format.index(path), Format.term(path), path, e) : damaged;
      }
    }
    return new FoundSnapshot(null, damaged);
  }
}
