package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.cache.core.keyspace.Keyspace;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs a snapshot: walks over the state in short slices between the requests of clients, and writes
 * it to a file. All methods belong to the cache's loop.
 */
final class SnapshotRun {

  private static final long SLICE_NANOS = 500_000;

  private final Disk disk;
  private final SnapshotSource source;
  private final Executor loop;
  private final Clock clock;
  private final Listener listener;
  private @Nullable SnapshotFile file;
  private @Nullable SnapshotWalk walk;
  private boolean sliceDue;
  private boolean overtaken;
  private boolean abandoning;
  private long bytes;

  /** Called on the loop. */
  interface Listener {

    /**
     * A whole database was emptied or exchanged: the snapshot was given up, and another must begin.
     */
    void overtaken();

    /** The snapshot is durable, or has failed. */
    void ended(@Nullable IOException failure);
  }

  SnapshotRun(Disk disk, SnapshotSource source, Executor loop, Clock clock, Listener listener) {
    this.disk = disk;
    this.source = source;
    this.loop = loop;
    this.clock = clock;
    this.listener = listener;
  }

  void begin(SnapshotFile.Generation generation) throws IOException {
    SnapshotFile begun = new SnapshotFile(disk, loop, generation, this::sliceLater, this::ended);
    file = begun;
    walk = new SnapshotWalk(source, begun);
    sliceLater();
  }

  /** Whether one is being written. */
  boolean isActive() {
    return file != null;
  }

  /** Whether {@link #changing} must be called. */
  boolean isWalking() {
    return walk != null;
  }

  void changing(Keyspace keys, byte[] key, int offset, int length) {
    SnapshotWalk walking = walk;
    if (walking != null) {
      walking.changing(keys, key, offset, length);
    }
  }

  void databasesReplaced() {
    overtaken |= walk != null;
  }

  Progress progress() {
    SnapshotWalk walking = walk;
    return walking == null ? Progress.NONE : walking.progress();
  }

  /** Bytes of the last file that was written. */
  long bytes() {
    return bytes;
  }

  void abandon(String why) {
    SnapshotFile writing = file;
    if (writing != null) {
      writing.abandon(why);
    }
  }

  /** Ends the walk if a whole database was emptied or exchanged: it must not take another step. */
  void settle() {
    boolean due = overtaken && walk != null;
    overtaken = false;
    if (due) {
      abandoning = true;
      abandon("a database was flushed or swapped during the snapshot");
      abandoning = false;
      listener.overtaken();
    }
  }

  private void sliceLater() {
    if (!sliceDue && walk != null) {
      sliceDue = true;
      loop.execute(this::slice);
    }
  }

  /** Takes some steps of the walk, for half a millisecond: clients notice no delay. */
  private void slice() {
    sliceDue = false;
    settle();
    SnapshotWalk walking = walk;
    SnapshotFile writing = file;
    if (walking == null || writing == null) {
      return;
    }
    long end = clock.nanoTime() + SLICE_NANOS;
    boolean more = true;
    while (more && !writing.isFull() && clock.nanoTime() < end) {
      more = walking.step();
    }
    if (!more) {
      walk = null;
      writing.finish();
      bytes = writing.bytes();
    } else if (!writing.isFull()) {
      sliceLater();
    }
  }

  private void ended(@Nullable IOException failure) {
    file = null;
    walk = null;
    if (!abandoning) {
      listener.ended(failure);
    }
  }
}
