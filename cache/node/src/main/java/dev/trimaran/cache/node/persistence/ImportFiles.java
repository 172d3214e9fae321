package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.port.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Imports data from the cache's directory at startup, if the directory contains no Trimaran logs or
 * snapshots. The source is a {@link RedisSnapshot}, a {@link RedisLog}, or Trimaran snapshots that
 * have been copied to {@code dump*.rdb} (see {@link BackupFiles}). The files are never modified.
 *
 * @param appendOnly whether the cache keeps a log; if so, Redis's log takes precedence over its
 *     snapshot, as it does in Redis
 * @param skipsUnsupported whether data that the cache cannot store is left out
 */
record ImportFiles(Disk disk, boolean appendOnly, boolean skipsUnsupported) {

  /** Redis's name for its snapshot. */
  static final String NAME = "dump.rdb";

  /** The names under which Trimaran snapshots are imported. */
  private static final String NAMES = "dump.*\\.rdb";

  private static final Logger LOG = LoggerFactory.getLogger(ImportFiles.class);

  /**
   * Passes {@code target} the requests that recreate the data. This method blocks until the files
   * have been read.
   *
   * @param shouldImport whether the cache has no files of its own; if false, this method only logs
   *     that the files are ignored
   * @return whether anything was read
   */
  boolean read(boolean shouldImport, Replayer target, long nowMs) throws IOException {
    List<String> names =
        disk.list("").stream().filter(name -> name.matches(NAMES)).sorted().toList();
    String log = RedisLog.find(disk);
    if (!shouldImport) {
      Stream.concat(names.stream(), Stream.ofNullable(log))
          .forEach(name ->
              LOG.info(
                  "{} is not read because the cache's own files (cache-*) take precedence",
                  disk.describe(name)));
      return false;
    }
    List<String> snapshots = new ArrayList<>();
    for (String name : names) {
      if (!RedisSnapshot.isAtStartOf(disk, name)) {
        snapshots.add(name);
      } else if (!name.equals(NAME)) {
        LOG.warn("{} is not read: a Redis snapshot must be named {}", disk.describe(name), NAME);
      }
    }
    boolean hasRedisSnapshot = names.contains(NAME) && !snapshots.contains(NAME);
    if (log != null && (!snapshots.isEmpty() || (hasRedisSnapshot && !appendOnly))) {
      throw ambiguous(log, snapshots.isEmpty() ? NAME : snapshots.getFirst());
    }
    if (log == null && !hasRedisSnapshot) {
      if (!snapshots.isEmpty()) {
        BackupFiles.read(disk, snapshots, target);
      }
      return !snapshots.isEmpty();
    }
    if (!snapshots.isEmpty()) {
      throw BackupFiles.cannotCombine(disk, names, NAME + " was written by Redis");
    }
    if (log != null && hasRedisSnapshot) {
      LOG.info("{} is not read because {} takes precedence", disk.describe(NAME), log);
    }
    readRedisData(log, target, nowMs);
    return true;
  }

  private IOException ambiguous(String log, String snapshot) {
    return new IOException(
        ("%s contains both %s and Redis's append-only log %s, and either may be newer; move the"
                + " older one away (if Redis ran with appendonly yes, that is the snapshot)")
            .formatted(disk.place(), snapshot, log));
  }

  private void readRedisData(@Nullable String log, Replayer target, long nowMs) throws IOException {
    UnsupportedData unsupported = new UnsupportedData();
    String source = disk.describe(log == null ? NAME : log);
    String imported;
    if (log == null) {
      try (RdbStream in = new RdbStream(disk, NAME)) {
        imported = new RedisSnapshot(in, target, unsupported).read(nowMs) + " keys";
      }
    } else {
      imported = new RedisLog(disk, target, unsupported, nowMs).read(log);
    }
    if (!unsupported.isEmpty() && !skipsUnsupported) {
      throw new IOException(
          ("%s contains data that the cache cannot store: %s; delete that data in Redis, or start"
                  + " with --cache-import-skip-unsupported to leave it out")
              .formatted(source, unsupported));
    }
    LOG.info("imported {} from {}", imported, source);
    if (!unsupported.isEmpty()) {
      LOG.warn("skipped data in {} that the cache cannot store: {}", source, unsupported);
    }
  }
}
