package dev.trimaran.raft.node.healing;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.snapshot.SnapshotFile;
import dev.trimaran.raft.node.wal.LogSalvage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides when {@code damaged/} is deleted. The files may contain data that has since been erased,
 * such as the keys of data subjects, so they must not stay forever. But until the node has rejoined
 * they may be the only copy of acknowledged writes.
 *
 * <pre>{@code
 * NONE <-- the node has rejoined -- WAITING -- it became a member without rejoining --> PRESERVED
 * }</pre>
 *
 * <p>The second transition is a recovery after the loss of a majority. The empty file {@code
 * damaged/keep} records it, and only the operator deletes the directory from then on.
 */
final class DiscardedFiles {

  /** The node's membership state, as far as it affects the discarded files. */
  enum Standing {
    /** The node may not vote yet, or knows of no leader. */
    WAITING,
    /** Too many voters are waiting to rejoin, so no leader can be elected. */
    QUORUM_LOST,
    /** The node is a member and its only voter. */
    ALONE,
    /** The node is a member of a group that has other voters and a leader. */
    REJOINED
  }

  private enum State {
    NONE,
    WAITING,
    PRESERVED
  }

  private static final String KEEP_PATH = Discard.DIRECTORY + "/keep";
  private static final List<String> DIRECTORIES =
      List.of(
          Discard.DIRECTORY + "/" + LogSalvage.DIRECTORY,
          Discard.DIRECTORY + "/" + SnapshotFile.DIRECTORY);

  private final Disk disk;
  private final GroupLog logger;
  private volatile State state;
  private boolean reportedQuorumLoss;

  /** Looks for discarded files. This constructor blocks. */
  DiscardedFiles(Disk disk, GroupLog logger) throws IOException {
    this.disk = disk;
    this.logger = logger;
    if (paths().isEmpty()) {
      state = State.NONE;
    } else if (disk.exists(KEEP_PATH)) {
      state = State.PRESERVED;
      logPreserved();
    } else {
      state = State.WAITING;
    }
  }

  /** Returns whether files are waiting for the node to rejoin. Thread-safe. */
  boolean isWaiting() {
    return state == State.WAITING;
  }

  /** Keeps or deletes the files according to the node's state. This method blocks. */
  void observe(Standing standing) throws IOException {
    if (state != State.WAITING) {
      return;
    }
    switch (standing) {
      case WAITING -> {}
      case QUORUM_LOST -> reportQuorumLoss();
      case ALONE -> preserve();
      case REJOINED -> delete();
    }
  }

  private void reportQuorumLoss() {
    if (!reportedQuorumLoss) {
      reportedQuorumLoss = true;
      logger.error(
          "this node cannot repair itself, because the group has lost its quorum. Its damaged files"
              + " are in {} and will not be deleted. Stop all nodes, and run `trimaran server"
              + " --recover` on a node with intact files",
          disk.describe(Discard.DIRECTORY));
    }
  }

  private void preserve() throws IOException {
    disk.open(KEEP_PATH, Disk.IoQueue.BULK).close();
    disk.syncDirectory(Discard.DIRECTORY, Disk.IoQueue.BULK, failure -> {});
    state = State.PRESERVED;
    logPreserved();
  }

  private void logPreserved() {
    logger.warn(
        "{} has files whose content was never restored from other nodes. They stay until you delete"
            + " the directory",
        disk.describe(Discard.DIRECTORY));
  }

  /** Deletes the files. After a crash or a failure, the next start deletes those that remain. */
  private void delete() throws IOException {
    for (String path : paths()) {
      disk.delete(
          path,
          Disk.IoQueue.BULK,
          failure -> {
            if (failure != null) {
              logger.warn("cannot delete {}: {}", disk.describe(path), failure.getMessage());
            }
          });
    }
    DIRECTORIES.forEach(directory -> disk.delete(directory, Disk.IoQueue.BULK, failure -> {}));
    disk.delete(Discard.DIRECTORY, Disk.IoQueue.BULK, failure -> {});
    state = State.NONE;
    logger.info(
        "this node has repaired itself from the other nodes, and deletes {}",
        disk.describe(Discard.DIRECTORY));
  }

  private List<String> paths() throws IOException {
    List<String> paths = new ArrayList<>();
    for (String directory : DIRECTORIES) {
      disk.list(directory).forEach(name -> paths.add(directory + "/" + name));
    }
    return paths;
  }
}
