package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory {@code damaged}, to which a cluster node moves its log and snapshots if one of them
 * is damaged. The node then starts empty and is resynced. As long as the directory has files, the
 * node knows that it has lost replicas, even after another restart.
 */
public record DamagedFiles(Disk disk) {

  private static final Logger LOG = LoggerFactory.getLogger(DamagedFiles.class);
  private static final String DIRECTORY = "damaged";

  /**
   * Verifies the log and the snapshot, and returns a description of their damage, or null. This
   * must happen before the replay, because a partly loaded replica would be taken for a complete
   * one. This method blocks.
   *
   * @param onProgress called for each stored request
   */
  public @Nullable String verify(Runnable onProgress) throws IOException {
    Recovery.announce(disk, "verifying");
    try {
      Recovery.Recovered found =
          Recovery.read(disk, (timeMs, database, request) -> onProgress.run());
      requireCompleteAfterCleanStop(found);
      return null;
    } catch (DamagedFileException e) {
      return e.finding();
    }
  }

  /** A node that stopped cleanly has no torn write, so an unreadable end of its log is damage. */
  private void requireCompleteAfterCleanStop(Recovery.Recovered found) throws IOException {
    Recovery.Log last = found.log();
    if (last != null && found.isTorn() && Marker.cleanStop(disk).exists()) {
      throw new DamagedFileException(
          disk,
          Layout.log(last.generation()),
          last.end(),
          "a frame is unreadable, although the node stopped cleanly");
    }
  }

  /**
   * Moves the newest files first. A crash therefore leaves either an older state, as after a power
   * failure, or files that the next start rejects again.
   *
   * @param damage the result of {@link #verify}
   */
  public void moveAside(String damage) throws IOException {
    await(done -> disk.syncDirectory("", Disk.IoQueue.BULK, done));
    for (String name : disk.list("").reversed()) {
      if (Layout.generation(name) != Long.MAX_VALUE) {
        String target = unusedName(name);
        await(done -> disk.rename(name, target, Disk.IoQueue.BULK, done));
        await(done -> disk.syncDirectory(DIRECTORY, Disk.IoQueue.BULK, done));
        await(done -> disk.syncDirectory("", Disk.IoQueue.BULK, done));
      }
    }
    LOG.warn(
        "{}. This node repairs itself: it has moved the cache's files to {}, and will copy their"
            + " keys from the other nodes",
        damage,
        path());
  }

  private String unusedName(String name) throws IOException {
    String target = DIRECTORY + "/" + name;
    for (int number = 1; disk.exists(target); number++) {
      target = DIRECTORY + "/" + name + "." + number;
    }
    return target;
  }

  /** Returns whether the directory has files. This method blocks. */
  public boolean exist() throws IOException {
    return !disk.list(DIRECTORY).isEmpty();
  }

  /** Returns the full path of the directory, for messages. */
  public String path() {
    return disk.describe(DIRECTORY);
  }

  /** Starts to delete the directory. After a failure, the next start deletes what remains. */
  public void delete() {
    try {
      for (String name : disk.list(DIRECTORY)) {
        disk.delete(DIRECTORY + "/" + name, Disk.IoQueue.BULK, this::warn);
      }
      disk.delete(DIRECTORY, Disk.IoQueue.BULK, this::warn);
      disk.syncDirectory("", Disk.IoQueue.BULK, this::warn);
    } catch (IOException e) {
      warn(e);
    }
  }

  private void warn(@Nullable IOException failure) {
    if (failure != null) {
      LOG.warn("cannot delete {}", path(), failure);
    }
  }

  private void await(Consumer<Completion> operation) throws IOException {
    CompletableFuture<@Nullable IOException> outcome = new CompletableFuture<>();
    operation.accept(outcome::complete);
    disk.beforeBlocking();
    IOException failure = outcome.join();
    if (failure != null) {
      throw failure;
    }
  }
}
