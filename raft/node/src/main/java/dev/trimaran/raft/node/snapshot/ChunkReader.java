package dev.trimaran.raft.node.snapshot;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads stored snapshots in chunks, to be sent to followers. The whole file is verified before the
 * first chunk is returned. Without this check, corruption would be detected only after the follower
 * had received every chunk. The file is verified again before the last chunk, because it may have
 * been damaged since, and a follower stops if it receives a corrupt snapshot.
 */
final class ChunkReader {

  private final Disk disk;
  private final StorageIdentity identity;
  private final Set<String> verified = new HashSet<>();
  private @Nullable DiskFile file;

  ChunkReader(Disk disk, StorageIdentity identity) {
    this.disk = disk;
    this.identity = identity;
  }

  /**
   * Reads a chunk, or returns null if the offset is past the end. This method blocks.
   *
   * @throws IOException if any part of the snapshot is unreadable
   */
  SnapshotStore.@Nullable Chunk read(SnapshotStore.Stored snapshot, long offset, int maxBytes)
      throws IOException {
    DiskFile open = open(snapshot.path());
    long size = open.size();
    ByteBuffer data = ByteBuffer.allocate((int) Math.clamp(size - offset, 0L, (long) maxBytes));
    open.read(offset, data);
    if (data.hasRemaining() || data.capacity() == 0) {
      return null;
    }
    boolean last = offset + data.capacity() == size;
    if (last) {
      verify(snapshot.path());
    }
    return new SnapshotStore.Chunk(snapshot.meta(), data.array(), last);
  }

  private void verify(String path) throws IOException {
    try (SnapshotReader reader = SnapshotReader.open(disk, path, identity)) {
      reader.verify();
    }
  }

  private DiskFile open(String path) throws IOException {
    DiskFile current = file;
    if (current != null && current.path().equals(path)) {
      return current;
    }
    close();
    if (!verified.contains(path)) {
      verify(path);
      verified.add(path);
    }
    DiskFile opened = disk.open(path, Disk.IoQueue.BULK);
    file = opened;
    return opened;
  }

  /**
   * Discards the cached state for a path, because the file at that path may have been replaced or
   * deleted.
   */
  void invalidate(String path) {
    close();
    verified.remove(path);
  }

  void close() {
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
