package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import dev.trimaran.raft.core.model.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Replaces one full segment file of the log with a rewritten copy. Each step starts after the
 * previous step has succeeded:
 *
 * <ol>
 *   <li>Write the new segment and its index file under temporary names.
 *   <li>Sync both files.
 *   <li>Rename the segment, and then its index file.
 *   <li>Sync the directory.
 *   <li>Let readers open the new segment.
 * </ol>
 *
 * <p>The replacement can be abandoned at any time before the first rename. A crash between the two
 * renames is harmless. Each version of a segment has a random number (its salt) that is also stored
 * in its index file, so the old index file is recognized as stale and treated as missing.
 *
 * <p>Readers share the open file of the old segment until the last step. No reader can therefore
 * see the new file before the rename is durable.
 */
final class SegmentReplacement {

  /**
   * The maximum number of batch writes that may be pending before a blocking rewrite waits for the
   * disk.
   */
  private static final int MAX_PENDING_WRITES = 2;

  /** The size of the pending writes above which even a non-blocking rewrite pauses. */
  private static final long MAX_PENDING_BYTES = 4 << 20;

  /** The pause has a maximum, because a simulated disk makes no progress while its caller waits. */
  private static final long MAX_PAUSE_MILLIS = 1000;

  private final SegmentRewriter.Context context;
  private final Disk disk;
  private final SegmentFiles files;
  private final SegmentFiles.CachedSegment old;
  private final long oldBytes;
  private final boolean blocking;
  private final SegmentSeal seal;
  private final SegmentBuilder builder;
  private final String path;
  private final String indexPath;
  private final String temporary;
  private final String indexTemporary;
  private final DiskFile segment;
  private final Deque<CompletableFuture<?>> writes = new ArrayDeque<>();
  private final CompletableFuture<Long> done = new CompletableFuture<>();
  private volatile @Nullable IOException writeFailure;
  private boolean changed;
  private final AtomicLong pendingBytes = new AtomicLong();

  private SegmentReplacement(
      SegmentRewriter.Context context,
      SegmentFiles files,
      SegmentFiles.CachedSegment old,
      boolean blocking)
      throws IOException {
    this.context = context;
    this.disk = context.world().disk();
    this.files = files;
    this.old = old;
    this.oldBytes = old.file().size();
    this.blocking = blocking;
    this.seal = files.seal(old);
    long salt = context.world().randomness().nextLong() | 1;
    SegmentHeader header = old.header().rewritten(salt, seal);
    this.builder = new SegmentBuilder(header, seal.hardState(), context.config().maxBatchBytes());
    this.path = Layout.path(old.number());
    this.indexPath = Layout.indexPath(old.number());
    this.temporary = Layout.temporary(path, salt);
    this.indexTemporary = Layout.temporary(indexPath, salt);
    this.segment = disk.open(temporary, Disk.IoQueue.BULK);
  }

  static SegmentReplacement begin(
      SegmentRewriter.Context context, SegmentFiles files, long number, boolean blocking)
      throws IOException {
    SegmentFiles.CachedSegment old = files.acquire(number);
    try {
      return new SegmentReplacement(context, files, old, blocking);
    } catch (IOException | RuntimeException e) {
      files.release(old);
      throw e;
    }
  }

  /** Returns a future that completes with the size of the new file. */
  CompletableFuture<Long> done() {
    return done;
  }

  /**
   * Returns the index of the log's last entry at the time when the original segment became full.
   */
  long lastSealed() {
    return seal.lastIndex();
  }

  /**
   * Adds the next entry.
   *
   * @param isChanged whether the entry differs from the one in the old file
   */
  void add(Entry entry, boolean isChanged) throws IOException {
    changed |= isChanged;
    if (builder.isFull(entry)) {
      write(builder.take());
    }
    builder.add(entry);
    if (entry.data().length > MAX_PENDING_BYTES) {
      write(builder.take()); // Free it before the next entry is read.
    }
  }

  /**
   * Finishes the new segment after the last entry has been added. Discards the new segment if no
   * entry has changed.
   */
  void finish() throws IOException {
    if (!changed) {
      discard();
      files.release(old);
      done.complete(oldBytes);
      return;
    }
    boolean submitted = false;
    try {
      if (builder.hasOpenFrames()) {
        write(builder.take());
      }
      ByteBuffer end = builder.seal();
      SegmentSeal sealed = builder.summary(end);
      ByteBuffer positions =
          new IndexFile(disk, context.identity()).encode(sealed, builder.index());
      write(List.of(end));
      DiskFile index = disk.open(indexTemporary, Disk.IoQueue.BULK);
      index.write(0, positions, failure -> onWritten(index, failure));
      submitted = true;
    } finally {
      if (!submitted) {
        abandon();
      }
    }
  }

  /** Abandons the replacement and leaves the old segment in place. */
  void abandon() {
    discard();
    files.release(old);
    done.completeExceptionally(new IOException("the rewrite of " + path + " was abandoned"));
  }

  private void write(List<ByteBuffer> parts) throws IOException {
    long offset = builder.position() - parts.stream().mapToLong(ByteBuffer::remaining).sum();
    for (ByteBuffer part : parts) {
      int length = part.remaining();
      if (length > 0) {
        write(offset, part);
      }
      offset += length;
    }
  }

  private void write(long offset, ByteBuffer bytes) throws IOException {
    if (writeFailure == null && disk.usableBytes() < bytes.remaining()) {
      writeFailure = new DiskFullException(temporary);
    }
    if (writeFailure != null) {
      throw rewriteFailure(writeFailure);
    }
    CompletableFuture<?> write = new CompletableFuture<>();
    int length = bytes.remaining();
    pendingBytes.addAndGet(length);
    segment.write(
        offset,
        bytes,
        failure -> {
          writeFailure = writeFailure == null ? stopUnlessDiskFull(failure) : writeFailure;
          pendingBytes.addAndGet(-length);
          write.complete(null);
        });
    writes.add(write);
    while (blocking && writes.size() > MAX_PENDING_WRITES) {
      writes.remove().join();
    }
    if (pendingBytes.get() > MAX_PENDING_BYTES) {
      write.copy().completeOnTimeout(null, MAX_PAUSE_MILLIS, TimeUnit.MILLISECONDS).join();
    }
  }

  // The following steps run in order on a disk thread.

  private void onWritten(DiskFile index, @Nullable IOException failure) {
    IOException cause = writeFailure == null ? failure : writeFailure;
    if (cause != null) {
      index.close();
      discard();
      files.release(old);
      done.completeExceptionally(rewriteFailure(cause));
      return;
    }
    segment.sync(synced -> {
      writeFailure = synced;
    });
    index.sync(synced -> {
      IOException first = writeFailure == null ? synced : writeFailure;
      index.close();
      segment.close();
      if (first != null) {
        failAndStop(first);
      } else if (files.isClosed()) {
        abandon(); // the node has stopped, and a new process may be using the files
      } else {
        rename();
      }
    });
  }

  private void rename() {
    disk.rename(
        temporary,
        path,
        Disk.IoQueue.BULK,
        failure -> {
          writeFailure = stopUnlessDiskFull(failure);
        });
    disk.rename(indexTemporary, indexPath, Disk.IoQueue.BULK, failure -> {}); // can be rebuilt
    disk.syncDirectory(
        Layout.DIRECTORY,
        Disk.IoQueue.BULK,
        failure -> {
          if (failure != null) {
            failAndStop(failure);
          } else {
            onRenamed();
          }
        });
  }

  private void onRenamed() {
    files.detach(old);
    files.release(old);
    IOException failure = writeFailure;
    if (failure == null) {
      done.complete(builder.position());
    } else {
      delete();
      done.completeExceptionally(rewriteFailure(failure));
    }
  }

  /**
   * Stops the node if an operation failed for any reason other than a full disk. A full disk only
   * causes the rewrite to fail. No data is lost in either case. Returns its argument.
   */
  private @Nullable IOException stopUnlessDiskFull(@Nullable IOException failure) {
    if (failure != null && !(failure instanceof DiskFullException)) {
      context.onFault().accept(failure);
    }
    return failure;
  }

  private void failAndStop(IOException failure) {
    files.release(old);
    context.onFault().accept(failure);
    done.completeExceptionally(failure);
  }

  private void discard() {
    segment.close();
    delete();
  }

  private void delete() {
    disk.delete(temporary, Disk.IoQueue.BULK, failure -> {});
    disk.delete(indexTemporary, Disk.IoQueue.BULK, failure -> {});
  }

  private IOException rewriteFailure(IOException cause) {
    return new IOException(
        path
            + " was not rewritten and is unchanged, because its replacement could not be written: "
            + cause.getMessage()
            + ". Free space on the disk of this node, then try again",
        cause);
  }
}
