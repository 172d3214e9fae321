package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentSkipListSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Preserves files whose data a cache cluster has given up. The node needs the files until a new
 * snapshot supersedes them, so they are moved at the moment when they would be deleted.
 *
 * <p>The empty file {@code abandoned-GENERATION.pending} carries that intent across a crash: logs
 * and snapshots of lower generations move to the directory {@code abandoned-GENERATION}.
 */
final class AbandonedFiles {

  private static final Logger LOG = LoggerFactory.getLogger(AbandonedFiles.class);
  private static final String PREFIX = "abandoned-";
  private static final String SUFFIX = ".pending";

  private final Disk disk;

  /** The generations in the names of the markers. Disk threads read this set too. */
  private final NavigableSet<Long> boundaries = new ConcurrentSkipListSet<>();

  AbandonedFiles(Disk disk) {
    this.disk = disk;
  }

  /** Reads the markers, and deletes those whose files have all been moved. */
  void load() throws IOException {
    List<String> names = disk.list("");
    for (String name : names) {
      if (name.matches(PREFIX + "[0-9a-f]{16}\\" + SUFFIX)) {
        long boundary = Long.parseUnsignedLong(name, PREFIX.length(), PREFIX.length() + 16, 16);
        if (names.stream().anyMatch(file -> Layout.generation(file) < boundary)) {
          boundaries.add(boundary);
        } else {
          disk.delete(name, Disk.IoQueue.BULK, failure -> {});
        }
      }
    }
  }

  /**
   * Preserves all files below a generation, and returns the path of their directory. The marker
   * becomes durable with the directory sync that completes the next snapshot.
   */
  String preserveBelow(long generation) {
    boundaries.add(generation);
    String marker = directory(generation) + SUFFIX;
    try {
      disk.open(marker, Disk.IoQueue.BULK).close();
    } catch (IOException e) {
      LOG.warn(
          "cannot create {}; copy the cache's files before a restart", disk.describe(marker), e);
    }
    disk.syncDirectory("", Disk.IoQueue.LOG, failure -> {});
    return disk.describe(directory(generation));
  }

  /** Moves an obsolete file aside if it must be preserved. Returns false if it may be deleted. */
  boolean moveIfPreserved(String name) {
    Long boundary = boundaries.higher(Layout.generation(name));
    if (boundary == null || name.endsWith(".tmp")) {
      return false;
    }
    String directory = directory(boundary);
    LOG.warn(
        "moving {} to {}, because it may hold writes that the cluster no longer has",
        name,
        disk.describe(directory));
    disk.rename(
        name,
        directory + "/" + name,
        Disk.IoQueue.BULK,
        failure -> {
          if (failure != null) {
            LOG.warn("cannot move {} to {}", name, disk.describe(directory), failure);
          }
        });
    disk.syncDirectory(directory, Disk.IoQueue.BULK, failure -> {});
    return true;
  }

  private static String directory(long generation) {
    return String.format(Locale.ROOT, PREFIX + "%016x", generation);
  }
}
