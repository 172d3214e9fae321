package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.DiskFullException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the next segment file of the write-ahead log in advance. The file is fully allocated, so
 * later syncs do not have to write file system metadata. If possible, this class reuses a spare
 * segment, which is a file that log compaction has made obsolete. Otherwise it creates a new file
 * and fills it with zeros.
 *
 * <p>The first segment is small, so that a new log is ready quickly. The second segment is not
 * prepared until the first segment starts to fill up. This class runs on the node's main event loop
 * and uses the {@code BULK} I/O queue.
 */
final class PreallocatedSegments {

  private static final int CHUNK_BYTES = 1 << 20;
  private static final String SPARE_PREFIX = "spare-";

  private final Disk disk;
  private final WalConfig config;
  private final Executor loop;
  private final Runnable onReady;
  private final Consumer<IOException> onFailure;
  private final Deque<String> dropped = new ArrayDeque<>();
  private long number;
  private boolean preparing;
  private boolean blocked;
  private @Nullable DiskFile ready;

  /**
   * Creates the preallocator.
   *
   * @param onFailure called on the loop for any disk failure other than a full disk; it must stop
   *     the node
   */
  PreallocatedSegments(
      Disk disk,
      WalConfig config,
      Executor loop,
      Runnable onReady,
      Consumer<IOException> onFailure) {
    this.disk = disk;
    this.config = config;
    this.loop = loop;
    this.onReady = onReady;
    this.onFailure = onFailure;
  }

  /**
   * Starts preparing the segment with the number {@code nextNumber}. Before that, this method finds
   * the spare segments that a previous process left behind, and deletes that process's temporary
   * files. This method blocks.
   */
  void open(long nextNumber) throws IOException {
    number = nextNumber;
    for (String name : disk.list(Layout.DIRECTORY)) {
      if (name.startsWith(SPARE_PREFIX)) {
        dropped.add(Layout.DIRECTORY + "/" + name);
      } else if (Layout.isLeftover(name)) {
        disk.delete(Layout.DIRECTORY + "/" + name, Disk.IoQueue.BULK, failure -> {});
      }
    }
    prepareUnlessSecondSegment();
  }

  private void prepareUnlessSecondSegment() {
    boolean early = number == 2 && config.bytesOf(1) < config.segmentBytes();
    if (!early) {
      prepare();
    }
  }

  /** Starts preparing the next segment, because it will be needed soon. */
  void prepareSoon() {
    if (!blocked) {
      prepare();
    }
  }

  /** Returns the file for segment {@code segmentNumber}, or null if it is not ready yet. */
  @Nullable DiskFile take(long segmentNumber) {
    DiskFile file = ready;
    if (file == null || segmentNumber != number) {
      prepareSoon();
      return null;
    }
    ready = null;
    number++;
    prepareUnlessSecondSegment();
    return file;
  }

  /**
   * Returns whether preparing the next segment failed for lack of disk space or file descriptors.
   */
  boolean blocked() {
    return blocked;
  }

  /** Retries preparing the next segment if the last attempt was postponed. */
  void retry() {
    if (blocked) {
      prepare();
    }
  }

  /** Recycles or deletes a segment whose entries are no longer needed. */
  void drop(long segment) {
    String path = Layout.path(segment);
    boolean isFullSize = config.bytesOf(segment) == config.segmentBytes();
    if (isFullSize && dropped.size() < config.spareSegments()) {
      String spare =
          Layout.DIRECTORY + "/" + SPARE_PREFIX + String.format(Locale.ROOT, "%016x", segment);
      dropped.add(spare);
      disk.rename(path, spare, Disk.IoQueue.BULK, this::dropped);
    } else {
      disk.delete(path, Disk.IoQueue.BULK, this::dropped);
    }
    disk.syncDirectory(Layout.DIRECTORY, Disk.IoQueue.BULK, this::dropped);
  }

  /**
   * Stops the node if a segment could not be removed. If the node continued and then removed a
   * later segment, the log would have a gap.
   */
  private void dropped(@Nullable IOException failure) {
    if (failure != null) {
      loop.execute(() -> onFailure.accept(failure));
    }
  }

  void close() {
    if (ready != null) {
      ready.close();
    }
  }

  private void prepare() {
    if (preparing || ready != null) {
      return;
    }
    preparing = true;
    String path = Layout.path(number);
    String spare = dropped.poll();
    if (spare != null) {
      disk.rename(spare, path, Disk.IoQueue.BULK, failure -> onLoop(this::onFileInPlace, failure));
      return;
    }
    try {
      blocked = disk.usableBytes() < config.bytesOf(number) - existingBytes(path);
      if (blocked) {
        preparing = false;
        return;
      }
      fill(disk.open(path, Disk.IoQueue.BULK), 0);
    } catch (IOException e) {
      postpone();
    }
  }

  /**
   * Returns the size of the file if a previous process has already created it, otherwise 0.
   * Overwriting existing bytes needs no additional disk space.
   */
  private long existingBytes(String path) throws IOException {
    if (!disk.exists(path)) {
      return 0;
    }
    DiskFile file = disk.open(path, Disk.IoQueue.BULK);
    try {
      return file.size();
    } finally {
      file.close();
    }
  }

  private void onFileInPlace(@Nullable IOException failure) {
    if (failure != null) {
      // The spare segment could not be reused, so try another or create a new file.
      preparing = false;
      prepare();
      return;
    }
    disk.syncDirectory(
        Layout.DIRECTORY, Disk.IoQueue.BULK, synced -> onLoop(this::onPrepared, synced));
  }

  private void fill(DiskFile file, long from) {
    int length = (int) Math.min(CHUNK_BYTES, config.bytesOf(number) - from);
    if (length == 0) {
      file.sync(failure -> onLoop(f -> onFilled(file, f), failure));
      return;
    }
    file.writeZeros(
        from,
        length,
        failure ->
            onLoop(
                f -> {
                  if (f == null) {
                    fill(file, from + length);
                  } else {
                    onFilled(file, f);
                  }
                },
                failure));
  }

  private void onFilled(DiskFile file, @Nullable IOException failure) {
    file.close();
    if (failure == null) {
      onFileInPlace(null);
    } else {
      // A retry must wait for the deletion, or it would fill a file that then loses its name.
      disk.delete(
          Layout.path(number), Disk.IoQueue.BULK, _ -> loop.execute(() -> handleFailure(failure)));
    }
  }

  private void onPrepared(@Nullable IOException failure) {
    if (failure != null) {
      handleFailure(failure);
      return;
    }
    try {
      ready = disk.open(Layout.path(number), Disk.IoQueue.LOG);
      preparing = false;
      blocked = false;
      onReady.run();
    } catch (IOException e) {
      postpone();
    }
  }

  private void handleFailure(IOException failure) {
    if (failure instanceof DiskFullException) {
      postpone();
    } else {
      onFailure.accept(failure);
    }
  }

  /**
   * Postpones preparation until {@link #retry}, because the disk is full or too many files are
   * open.
   */
  private void postpone() {
    preparing = false;
    blocked = true;
  }

  private void onLoop(Consumer<@Nullable IOException> callback, @Nullable IOException failure) {
    loop.execute(() -> callback.accept(failure));
  }
}
