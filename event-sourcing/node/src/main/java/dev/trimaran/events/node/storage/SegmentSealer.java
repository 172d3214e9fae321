package dev.trimaran.events.node.storage;

import dev.trimaran.base.port.Clock;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import dev.trimaran.base.port.World;
import dev.trimaran.events.core.index.SegmentWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes full index segments to files (<em>seals</em> them), one at a time, on a dedicated event
 * loop. For each segment, the sealer writes and syncs a temporary file, renames the file, and syncs
 * the directory. After a crash, the segment's file is therefore either complete or absent. While
 * the disk is full, segments stay in memory. Any other failure stops the node.
 */
final class SegmentSealer implements Poller {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentSealer.class);
  private static final String TEMPORARY_FILE = IndexFileNames.DIRECTORY + "/sealing.tmp";
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final Clock clock;
  private final Disk disk;
  private final long identity;
  private final LongConsumer onSealed;
  private final Consumer<IOException> onFailure;
  private final ConcurrentLinkedDeque<MemorySegment> pending = new ConcurrentLinkedDeque<>();
  private final ConcurrentLinkedQueue<Runnable> outcomes = new ConcurrentLinkedQueue<>();
  private final Loops.Loop loop;

  /**
   * Whether a file is being written. The field is initially true, which delays the first write
   * until any temporary file left by a crash has been deleted.
   */
  private boolean writing = true;

  private boolean failed;

  /** Whether the disk was full at the last attempt. */
  private volatile boolean diskFull;

  private long notBefore = Long.MIN_VALUE;

  /**
   * Creates the sealer and starts its event loop.
   *
   * @param onSealed called on the event loop with the first position of each segment whose file has
   *     become durable
   * @param onFailure called on the event loop after a failure; no more segments are sealed after
   *     that
   */
  SegmentSealer(
      World world, long identity, LongConsumer onSealed, Consumer<IOException> onFailure) {
    this.clock = world.clock();
    this.disk = world.disk();
    this.identity = identity;
    this.onSealed = onSealed;
    this.onFailure = onFailure;
    this.loop =
        world
            .loops()
            .start(
                "event-index",
                this,
                cause -> onFailure.accept(new IOException("sealing a segment failed", cause)));
    disk.delete(
        TEMPORARY_FILE, Disk.IoQueue.BULK, failure -> runOnLoop(failure, () -> writing = false));
  }

  /** Queues a full segment to be written to a file. This method is thread-safe. */
  void seal(MemorySegment segment) {
    pending.add(segment);
    loop.wake();
  }

  /**
   * Discards the queued segments because the index is being rebuilt. This method is thread-safe.
   */
  void reset() {
    pending.clear();
  }

  boolean isDiskFull() {
    return diskFull;
  }

  void stop() {
    loop.stop();
  }

  @Override
  public long poll(long nowNanos) {
    for (Runnable next = outcomes.poll(); next != null && !failed; next = outcomes.poll()) {
      next.run();
    }
    boolean mustWait = writing || failed || nowNanos < notBefore;
    MemorySegment segment = mustWait ? null : pending.poll();
    if (segment != null) {
      writing = true;
      write(segment);
    }
    return nowNanos < notBefore ? notBefore : IDLE;
  }

  private void write(MemorySegment segment) {
    ByteBuffer bytes = SegmentWriter.write(segment.openSegment(), identity);
    DiskFile file;
    try {
      if (disk.usableBytes() < bytes.remaining()) {
        retryLater(segment, "the disk is full");
        return;
      }
      file = disk.open(TEMPORARY_FILE, Disk.IoQueue.BULK);
    } catch (DiskFullException e) {
      retryLater(segment, String.valueOf(e.getMessage()));
      return;
    } catch (IOException e) {
      fail(e);
      return;
    }
    file.truncate(0, this::check);
    file.write(
        0,
        bytes,
        failure -> {
          if (failure == null) {
            sync(file, segment.first());
          } else if (!(failure instanceof DiskFullException)) {
            check(failure);
          } else {
            file.close();
            String reason = String.valueOf(failure.getMessage());
            disk.delete(
                TEMPORARY_FILE,
                Disk.IoQueue.BULK,
                deleteFailure -> runOnLoop(deleteFailure, () -> retryLater(segment, reason)));
          }
        });
  }

  /** Schedules a retry. This is safe because nothing depends on the file until it is durable. */
  private void retryLater(MemorySegment segment, String reason) {
    if (!diskFull) {
      LOG.warn("keeping the index in memory until there is disk space for it: {}", reason);
    }
    diskFull = true;
    pending.addFirst(segment);
    notBefore = clock.nanoTime() + RETRY_DELAY.toNanos();
    writing = false;
  }

  private void sync(DiskFile file, long first) {
    file.sync(failure ->
        runOnLoop(
            failure,
            () -> {
              file.close();
              disk.rename(
                  TEMPORARY_FILE, IndexFileNames.path(first), Disk.IoQueue.BULK, this::check);
              disk.syncDirectory(
                  IndexFileNames.DIRECTORY,
                  Disk.IoQueue.BULK,
                  syncFailure -> runOnLoop(syncFailure, () -> done(first)));
            }));
  }

  private void done(long first) {
    writing = false;
    diskFull = false;
    onSealed.accept(first);
    loop.wake();
  }

  private void check(@Nullable IOException failure) {
    if (failure != null) {
      runOnLoop(failure, () -> {});
    }
  }

  private void runOnLoop(@Nullable IOException failure, Runnable callback) {
    outcomes.add(failure == null ? callback : () -> fail(failure));
    loop.wake();
  }

  private void fail(IOException failure) {
    failed = true;
    onFailure.accept(failure);
  }
}
