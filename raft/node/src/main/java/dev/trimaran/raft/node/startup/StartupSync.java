package dev.trimaran.raft.node.startup;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.wal.RecoveredLog;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the recovered state durable at startup. The previous process may have exited during a sync
 * or after a failed sync. In either case, the last batch of log entries and the most recent file
 * creations or renames may exist only in the operating system's cache.
 *
 * <p>Simply syncing again is not enough. After a failed sync, the operating system may treat the
 * unwritten pages as clean, so the next sync would succeed without storing them. This class
 * therefore writes the last batch again before syncing it.
 *
 * <p>The node sends nothing until the sync has finished. Otherwise the node could acknowledge
 * entries or a vote that a power failure might still erase.
 */
public final class StartupSync {

  /** The subdirectories that hold Raft state and must therefore be synced. */
  private static final List<String> DIRECTORIES = List.of("wal", "snapshot", "member");

  private final Runnable onFinished;
  private final Consumer<IOException> stop;
  private final AtomicInteger pending = new AtomicInteger(1);
  private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();

  /**
   * Starts the sync.
   *
   * @param end the last batch of the log, or null if the log is empty
   * @param onFinished called, possibly on a disk thread, when all operations have finished
   * @param stop stops the node; called on the node's main event loop
   */
  public StartupSync(
      Disk disk, RecoveredLog.@Nullable End end, Runnable onFinished, Consumer<IOException> stop)
      throws IOException {
    this.onFinished = onFinished;
    this.stop = stop;
    if (end != null) {
      DiskFile file = disk.open(end.path(), Disk.IoQueue.LOG);
      pending.addAndGet(2);
      file.writeAgain(end.position(), end.length(), this::onComplete);
      file.sync(this::onComplete);
      file.close();
    }
    for (String directory : DIRECTORIES) {
      if (!disk.list(directory).isEmpty()) {
        pending.incrementAndGet();
        disk.syncDirectory(directory, Disk.IoQueue.LOG, this::onComplete);
      }
    }
    onComplete(null);
  }

  private void onComplete(@Nullable IOException outcome) {
    if (outcome != null) {
      failure.compareAndSet(null, outcome);
    }
    if (pending.decrementAndGet() == 0) {
      onFinished.run();
    }
  }

  /**
   * Returns whether all recovered state is durable. Stops the node if a sync failed. Called on the
   * node's main event loop.
   */
  public boolean isSynced() {
    if (pending.get() > 0) {
      return false;
    }
    IOException cause = failure.get();
    if (cause != null) {
      stop.accept(cause);
    }
    return cause == null;
  }
}
