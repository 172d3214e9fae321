package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Takes a snapshot by scanning the keys in short steps between client requests and writing them to
 * a file. All methods must be called on the cache's event loop.
 */
final class SnapshotRun {

  private final Disk disk;
  private final SnapshotSource source;
  private final PersistenceContext context;
  private final Listener listener;
  private @Nullable SnapshotFile file;
  private @Nullable SnapshotWalk walk;
  private boolean isStepDue;
  private boolean invalidated;
  private boolean abandoning;
  private long bytes;

  /** Receives the outcome of a snapshot on the event loop. */
  interface Listener {

    /**
     * Called when the snapshot was aborted because a whole database was cleared or swapped with
     * another database. A new snapshot must be started.
     */
    void invalidated();

    /** Called when the snapshot is durable or has failed. */
    void ended(@Nullable IOException failure);
  }

  SnapshotRun(Disk disk, SnapshotSource source, PersistenceContext context, Listener listener) {
    this.disk = disk;
    this.source = source;
    this.context = context;
    this.listener = listener;
  }

  void begin(SnapshotFile.Generation generation) throws IOException {
    SnapshotFile newFile =
        new SnapshotFile(disk, context, generation, this::scheduleStep, this::ended);
    file = newFile;
    walk = new SnapshotWalk(source, newFile, context.buffers());
    scheduleStep();
  }

  /** Returns whether a snapshot is being written. */
  boolean isActive() {
    return file != null;
  }

  /**
   * Returns whether the keys are being scanned. During the scan, {@link #changing} must be called
   * before every change to a key.
   */
  boolean isWalking() {
    return walk != null;
  }

  void changing(Keyspace keys, byte[] key, int offset, int length) {
    SnapshotWalk walking = walk;
    if (walking != null && !invalidated) {
      walking.changing(keys, key, offset, length);
    }
  }

  void databasesReplaced() {
    invalidated |= walk != null;
  }

  Progress progress() {
    SnapshotWalk walking = walk;
    return walking == null ? Progress.NONE : walking.progress();
  }

  /** Returns the size of the last snapshot written, in bytes. */
  long bytes() {
    return bytes;
  }

  void abandon(String reason) {
    SnapshotFile writing = file;
    if (writing != null) {
      writing.abandon(reason);
    }
  }

  /**
   * Aborts the snapshot if a whole database was cleared or swapped with another database. The scan
   * cannot continue after such a change.
   */
  void settle() {
    boolean due = invalidated && walk != null;
    invalidated = false;
    if (due) {
      cancel();
      listener.invalidated();
    }
  }

  /** Aborts the running snapshot, if any, without reporting a failure. */
  void cancel() {
    abandoning = true;
    abandon("the snapshot was canceled");
    abandoning = false;
  }

  private void scheduleStep() {
    if (!isStepDue && walk != null) {
      isStepDue = true;
      context.background().execute(this::step);
    }
  }

  private void step() {
    isStepDue = false;
    settle();
    SnapshotWalk walking = walk;
    SnapshotFile writing = file;
    if (walking == null || writing == null || writing.isFull()) {
      return; // A file that is full schedules the next step when it has room.
    }
    if (walking.step()) {
      scheduleStep();
    } else {
      endWalk();
      writing.finish();
      bytes = writing.bytes();
    }
  }

  private void endWalk() {
    if (walk != null) {
      walk.close();
      walk = null;
    }
  }

  private void ended(@Nullable IOException failure) {
    file = null;
    endWalk();
    if (!abandoning) {
      listener.ended(failure);
    }
  }
}
