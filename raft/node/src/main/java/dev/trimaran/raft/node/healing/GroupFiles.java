package dev.trimaran.raft.node.healing;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.ScrubbedFiles;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.requests.NodeContext;
import dev.trimaran.raft.node.storageid.MemberFile;
import dev.trimaran.raft.node.wal.KeptSegmentFiles;
import dev.trimaran.raft.node.wal.LogFiles;
import dev.trimaran.raft.node.wal.Wal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;

/**
 * The files of a group's log and its member file, with the check and the repair of each kind. The
 * methods run on the snapshot loop.
 */
final class GroupFiles implements ScrubbedFiles {

  private static final String MEMBER_PATH = "member/known";

  /** The number of bytes that the throttle charges for a small file. */
  private static final int SMALL_FILE_BYTES = 4096;

  private final Disk disk;
  private final StorageIdentity identity;
  private final Executor mainLoop;
  private final Healer.Parts parts;
  private final Wal wal;
  private final KeptSegmentFiles kept;

  GroupFiles(NodeContext context, Healer.Parts parts) {
    this.disk = context.world().disk();
    this.identity = context.config().identity();
    this.mainLoop = context.inbox();
    this.parts = parts;
    this.wal = parts.wal();
    this.kept = new KeptSegmentFiles(disk, identity);
  }

  @Override
  public List<String> list() throws IOException {
    List<String> paths = new ArrayList<>(List.of(MEMBER_PATH, LogFiles.END_PATH));
    paths.addAll(wal.files().segmentPaths());
    paths.addAll(kept.indexPaths());
    return paths;
  }

  @Override
  public String describe(String path) {
    return disk.describe(path);
  }

  @Override
  public FileCheck check(String path) throws IOException {
    long segment = LogFiles.numberOf(path);
    if (segment > 0) {
      return wal.files().check(segment);
    }
    return FileCheck.inOneStep(() -> {
      switch (path) {
        case MEMBER_PATH -> verifyMemberFile();
        case LogFiles.END_PATH -> wal.files().verifyEnd();
        default -> kept.verifyIndex(path);
      }
      return SMALL_FILE_BYTES;
    });
  }

  private void verifyMemberFile() throws IOException {
    if (MemberFile.read(disk, identity) == null) {
      throw new DamagedFileException(MEMBER_PATH, 0, "it is missing");
    }
  }

  @Override
  public void repair(String path) throws IOException {
    long segment = LogFiles.numberOf(path);
    if (segment > 0) {
      repairSegment(segment);
      return;
    }
    switch (path) {
      case MEMBER_PATH -> mainLoop.execute(parts.admission()::rewriteMemberFile);
      case LogFiles.END_PATH -> mainLoop.execute(wal::rewriteEndFile);
      default -> kept.rebuildIndex(path);
    }
  }

  private void repairSegment(long segment) throws IOException {
    LongConsumer rewrite = parts.rewriteSegment();
    if (rewrite == null) {
      mainLoop.execute(() -> wal.leaveSegment(segment, this::replaceLogBySnapshot));
    } else if (wal.files().isLast(segment)) {
      mainLoop.execute(() -> wal.leaveSegment(segment, () -> rewrite.accept(segment)));
    } else if (kept.hasHeader(segment)) {
      rewrite.accept(segment);
    } else {
      kept.restoreHeader(
          segment,
          failure -> {
            if (failure != null) {
              parts.fail().accept(failure);
            }
          });
    }
  }

  /**
   * Drops the full segments that a new snapshot covers. The entries that the node retains for slow
   * followers are in memory, so the files are not needed for those.
   */
  private void replaceLogBySnapshot() {
    CompletableFuture<Long> taken = new CompletableFuture<>();
    var _ = taken.thenAcceptAsync(index -> wal.compact(index + 1), mainLoop);
    parts.takeSnapshot().accept(taken);
  }
}
