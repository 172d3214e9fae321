package dev.trimaran.raft.node.healing;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.disk.BlockingDisk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.snapshot.SnapshotFile;
import dev.trimaran.raft.node.wal.LogSalvage;
import dev.trimaran.raft.node.wal.LogSalvage.Cut;
import dev.trimaran.raft.node.wal.LogSalvage.EntryId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Moves a group's damaged files to {@code damaged/}, where they keep their relative paths. The node
 * must already be marked as rejoining. All methods block.
 *
 * <p>Each move is durable before the next one starts, and segments are moved from newest to oldest.
 * A crash therefore leaves either a prefix of the log, which a rejoining node may use, or files
 * that the next start rejects and discards again. No record of the progress is needed.
 */
public final class Discard {

  public static final String DIRECTORY = "damaged";

  /**
   * The maximum number of full segments in a prefix of which no entry is known to be committed. The
   * node loads all entries after its checkpoint into memory.
   */
  static final int MAX_SEGMENTS_WITHOUT_CHECKPOINT = 2;

  private static final int COPY_BYTES = 1 << 20;

  private final Disk disk;
  private final BlockingDisk blocking;
  private final LogSalvage log;

  public Discard(Disk disk) {
    this.disk = disk;
    this.blocking = new BlockingDisk(disk);
    this.log = new LogSalvage(disk);
  }

  /**
   * Discards all snapshots and the whole log. The snapshots go first, because the log holds the
   * term, which must not be older than a snapshot.
   *
   * @return 0, the last index that remains
   */
  public long everything() throws IOException {
    for (SnapshotFile snapshot : SnapshotFile.list(disk).reversed()) {
      move(snapshot.path());
    }
    cut(Cut.EVERYTHING);
    return 0;
  }

  /**
   * Shortens a kept log to the prefix before the damage, and discards the checkpoints beyond it.
   *
   * @return the last index that remains
   */
  public long allAfter(DamagedFileException damage) throws IOException {
    Cut cut = log.soundPrefix(damage);
    EntryId last = log.lastEntry(cut);
    if (last == null) {
      return everything();
    }
    List<SnapshotFile> checkpoints = SnapshotFile.list(disk);
    boolean losesCheckpoints =
        !checkpoints.isEmpty() && checkpoints.getFirst().index() > last.index();
    if (losesCheckpoints && cut.segment() > MAX_SEGMENTS_WITHOUT_CHECKPOINT + 1) {
      SnapshotFile oldest = checkpoints.getFirst();
      if (log.isCommitted(last, cut, new EntryId(oldest.index(), oldest.term()))) {
        createEmptyCheckpoint(last);
      } else {
        cut = new Cut(MAX_SEGMENTS_WITHOUT_CHECKPOINT + 1, 0);
        last = log.lastEntry(cut);
      }
    }
    cut(cut);
    long lastIndex = last == null ? 0 : last.index();
    // Damage without a file of its own means that the newest checkpoint contradicts the log.
    boolean isNewestWrong = damage.file().equals(LogSalvage.DIRECTORY);
    for (SnapshotFile checkpoint : checkpoints.reversed()) {
      if (checkpoint.index() > lastIndex
          || (isNewestWrong && checkpoint.equals(checkpoints.getLast()))) {
        move(checkpoint.path());
      }
    }
    return lastIndex;
  }

  /**
   * Records that the log is committed up to an entry. Like any unreadable checkpoint, the empty
   * file makes the node replay the log page by page and then write the real checkpoint.
   */
  private void createEmptyCheckpoint(EntryId entry) throws IOException {
    String path = new SnapshotFile(entry.index(), entry.term()).path();
    disk.open(path, Disk.IoQueue.BULK).close();
    blocking.syncDirectoryOf(path);
  }

  private void cut(Cut cut) throws IOException {
    if (cut.bytes() > 0) {
      copyPrefix(cut);
    }
    for (String path : log.filesAfter(cut)) {
      move(path);
    }
    if (cut.bytes() > 0) {
      blocking.rename(cut.temporaryPath(), cut.path());
    }
  }

  /** Copies the intact part of a segment, and preallocates the rest as for any active segment. */
  private void copyPrefix(Cut cut) throws IOException {
    DiskFile from = disk.open(cut.path(), Disk.IoQueue.BULK);
    try {
      DiskFile to = disk.open(cut.temporaryPath(), Disk.IoQueue.BULK);
      try {
        blocking.await(done -> to.truncate(0, done));
        long size = from.size();
        for (long next = 0; next < size; next += COPY_BYTES) {
          long at = next;
          ByteBuffer part = ByteBuffer.allocate((int) Math.min(COPY_BYTES, size - at));
          from.read(at, part.slice(0, Math.clamp(cut.bytes() - at, 0, part.capacity())));
          blocking.await(done -> to.write(at, part, done));
        }
        blocking.await(to::sync);
      } finally {
        to.close();
      }
    } finally {
      from.close();
    }
  }

  /** Moves a file without replacing a file from an earlier discard, which may be its only copy. */
  private void move(String path) throws IOException {
    String target = DIRECTORY + "/" + path;
    for (int number = 1; disk.exists(target); number++) {
      target = DIRECTORY + "/" + path + "." + number;
    }
    blocking.rename(path, target);
  }
}
