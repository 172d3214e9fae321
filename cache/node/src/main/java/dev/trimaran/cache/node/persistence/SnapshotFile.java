package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.node.persistence.Layout.FileHeader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot file. The file has a temporary name until it is complete and durable. All
 * methods and I/O callbacks run on the cache's event loop.
 */
final class SnapshotFile {

  private static final int MAX_PENDING_WRITES = 8;

  /** The snapshot fails if the event loop has to wait this long for one write. */
  private static final int STALL_TIMEOUT_SECONDS = 4;

  private final Disk disk;
  private final Executor loop;
  private final long generation;
  private final long nowMs;
  private final Runnable onProgress;
  private final Completion done;
  private final DiskFile file;
  private final ArrayDeque<Batch> free = new ArrayDeque<>();
  private Batch currentBatch = new Batch();
  private long position = Layout.FILE_HEADER_BYTES;
  private final WriteBuffers buffers;

  /** The writes whose result the event loop has not handled. Disk threads open the latches. */
  private final ArrayDeque<CountDownLatch> writes = new ArrayDeque<>();

  private boolean isStalled;
  private boolean ended;

  /**
   * Creates the file, and blocks until it is open.
   *
   * @param onProgress called when more data can be written
   * @param done called on the event loop with the failure, or with null once the snapshot has been
   *     durably renamed
   */
  SnapshotFile(
      Disk disk,
      PersistenceContext context,
      Generation snapshot,
      Runnable onProgress,
      Completion done)
      throws IOException {
    this.disk = disk;
    this.loop = context.loop();
    this.buffers = context.buffers();
    this.generation = snapshot.number();
    this.nowMs = snapshot.nowMs();
    this.onProgress = onProgress;
    this.done = done;
    file = disk.open(Layout.temporary(generation), Disk.IoQueue.BULK);
    FileHeader header =
        new FileHeader(Layout.VERSION, Layout.SNAPSHOT, generation, Layout.WITH_SNAPSHOT, nowMs);
    file.truncate(0, this::abortOnFailure);
    file.write(0, header.encode(), this::abortOnFailure);
  }

  /**
   * Identifies a snapshot.
   *
   * @param number the snapshot's sequence number, which is part of its file name
   * @param nowMs the point in time that the snapshot captures, in milliseconds since the epoch
   */
  record Generation(long number, long nowMs) {}

  /** Returns the batch to add requests to. Call {@link #writeFrameIfFull} after each entry. */
  Batch batch() {
    return currentBatch;
  }

  /** Writes a frame if the batch has reached the target frame size. */
  void writeFrameIfFull() {
    if (currentBatch.length() >= Layout.TARGET_FRAME_BYTES) {
      submit(Layout.REQUESTS);
    }
  }

  /**
   * Returns whether so many writes are pending that the caller should stop adding entries for now.
   */
  boolean isFull() {
    return isStalled
        || writes.size() >= MAX_PENDING_WRITES
        || (!writes.isEmpty() && buffers.isSnapshotBehind());
  }

  /**
   * Blocks while too many bytes wait for the disk. The caller cannot pause instead, because a
   * command is about to change the entry. Returns false if the disk has stalled, in which case the
   * snapshot fails.
   */
  boolean awaitRoom() {
    if (isStalled || !buffers.isSnapshotBehind()) {
      return !isStalled;
    }
    disk.beforeBlocking();
    for (CountDownLatch write : writes) {
      if (buffers.isSnapshotBehind() && !await(write)) {
        isStalled = true;
        loop.execute(() ->
            abandon(
                "the disk has completed no write for "
                    + STALL_TIMEOUT_SECONDS
                    + " seconds, and the memory for the snapshot is used up; check the disk"));
        return false;
      }
    }
    return true;
  }

  private static boolean await(CountDownLatch write) {
    try {
      return write.await(STALL_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  long bytes() {
    return position + (currentBatch.isEmpty() ? 0 : currentBatch.length());
  }

  /**
   * Writes the remaining requests and a final frame that marks the file as complete. Then syncs the
   * file and gives it its final name.
   */
  void finish() {
    if (isStalled) {
      return; // Entries are missing, and the failure is about to be reported.
    }
    if (!currentBatch.isEmpty()) {
      submit(Layout.REQUESTS);
    }
    submit(Layout.SEAL);
    file.sync(failure -> loop.execute(() -> renameAfterSync(failure)));
    file.close();
  }

  private void renameAfterSync(@Nullable IOException failure) {
    if (failure != null) {
      end(failure);
    } else if (!ended) {
      String name = Layout.temporary(generation);
      disk.rename(name, Layout.snapshot(generation), Disk.IoQueue.BULK, this::abortOnFailure);
      disk.syncDirectory("", Disk.IoQueue.BULK, failed -> loop.execute(() -> end(failed)));
    }
  }

  /** Aborts the snapshot and deletes its file. */
  void abandon(String reason) {
    end(new IOException(reason));
  }

  private void submit(int kind) {
    Batch batch = currentBatch;
    long start = position;
    position += batch.length();
    long bytes = batch.heapBytes();
    // The callback does not refer to a surplus batch, whose memory is free once the disk has it.
    Batch reusable = isFull() || bytes > 2 * Layout.TARGET_FRAME_BYTES ? null : batch;
    Batch next = free.poll();
    currentBatch = next == null ? new Batch() : next;
    CountDownLatch write = new CountDownLatch(1);
    writes.add(write);
    buffers.snapshot.add(bytes);
    Batch.write(
        batch.frame(kind, nowMs, 0),
        file,
        start,
        failure -> {
          buffers.snapshot.release(bytes);
          write.countDown();
          loop.execute(() -> written(reusable, failure));
        });
  }

  private void written(@Nullable Batch reusable, @Nullable IOException failure) {
    writes.removeFirst();
    if (failure != null) {
      end(failure);
      return;
    }
    if (reusable != null) {
      reusable.clear();
      free.add(reusable);
    }
    if (!ended) {
      onProgress.run();
    }
  }

  private void abortOnFailure(@Nullable IOException failure) {
    if (failure != null) {
      loop.execute(() -> end(failure));
    }
  }

  private void end(@Nullable IOException failure) {
    if (ended) {
      return;
    }
    ended = true;
    if (failure != null) {
      file.close();
      disk.delete(Layout.temporary(generation), Disk.IoQueue.BULK, _ -> {});
    }
    done.done(failure);
  }
}
