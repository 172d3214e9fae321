package dev.trimaran.operations.format;

import dev.trimaran.base.file.DurableFiles;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BadBackupException;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the {@link ClusterBackup} in a directory with a newer one. The previous backup remains
 * valid until the new one is, whenever the writer fails or crashes:
 *
 * <ol>
 *   <li>The files of the cache and the store get new names, and the event log only gains parts. No
 *       file of the previous backup is modified.
 *   <li>All files are durable and have been read back before the manifest is replaced, by an atomic
 *       rename.
 *   <li>Only then are the files of the previous backup deleted.
 * </ol>
 */
public final class ClusterBackupWriter implements AutoCloseable {

  static final String LOCK = "backup.lock";

  private static final Pattern SNAPSHOT = Pattern.compile("cache-[0-9]+\\.rdb|store-[0-9]+\\.db");
  private static final List<String> OTHER_FILES =
      List.of(
          LOCK,
          ClusterBackup.MANIFEST,
          ClusterBackup.MANIFEST + DurableFiles.TEMPORARY_SUFFIX,
          ClusterBackup.EVENT_LOG,
          "lost+found");

  private final Path directory;
  private final FileChannel lock;
  private final @Nullable BackupManifest previous;
  private final long number;

  /** Whether the manifest may refer to the new files, which must then not be deleted. */
  private boolean mayBePublished;

  private ClusterBackupWriter(Path directory, FileChannel lock) throws IOException {
    this.directory = directory;
    this.lock = lock;
    Path manifest = directory.resolve(ClusterBackup.MANIFEST);
    this.previous = Files.exists(manifest) ? BackupManifest.read(manifest) : null;
    this.number = previous == null ? 1 : previous.number() + 1;
  }

  /**
   * Locks the directory, which is created if necessary.
   *
   * @throws BadBackupException if the directory contains other files, or another writer uses it
   */
  public static ClusterBackupWriter open(Path directory) throws IOException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new BadBackupException(directory, "it is a file", "a backup must be a directory");
    }
    DurableFiles.createDirectories(directory);
    // Check before creating the lock file, which marks the directory as a backup from then on.
    boolean isUsed =
        Files.exists(directory.resolve(LOCK))
            || Files.exists(directory.resolve(ClusterBackup.MANIFEST));
    requireOwnFiles(directory, name -> isUsed && SNAPSHOT.matcher(name).matches());
    FileChannel lock = Backup.lock(directory, LOCK);
    try {
      ClusterBackupWriter writer = new ClusterBackupWriter(directory, lock);
      requireOwnFiles(directory, writer::isOwnSnapshot);
      return writer;
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  /**
   * Returns whether a file is a snapshot that this writer may delete: one of the new backup, of the
   * previous backup, or of the backup before that, whose deletion a crash may have interrupted.
   * Other jobs may use similar names, such as {@code store-20260301.db}.
   */
  private boolean isOwnSnapshot(String name) {
    return LongStream.rangeClosed(Math.max(1, number - 2), number)
        .anyMatch(n ->
            name.equals(ClusterBackup.cacheName(n)) || name.equals(ClusterBackup.storeName(n)));
  }

  private static void requireOwnFiles(Path directory, Predicate<String> isOwnSnapshot)
      throws IOException {
    for (String name : names(directory)) {
      if (!OTHER_FILES.contains(name) && !isOwnSnapshot.test(name)) {
        throw new BadBackupException(
            directory,
            "it contains " + name + ", which does not belong to a backup by trimaran backup",
            "choose another directory");
      }
    }
  }

  private static List<String> names(Path directory) throws IOException {
    try (var files = Files.list(directory)) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  /** Returns the contents of the backup that is being replaced, if there is one. */
  public Optional<BackupManifest.Contents> previous() {
    return Optional.ofNullable(previous).map(BackupManifest::contents);
  }

  /** Returns the file that the caller writes the cache to, and syncs. */
  public Path cacheFile() {
    return directory.resolve(ClusterBackup.cacheName(number));
  }

  /** Returns the file that the caller writes the key-value store to, and syncs. */
  public Path storeFile() {
    return directory.resolve(ClusterBackup.storeName(number));
  }

  /** Returns the directory of the {@link Backup} that the caller brings up to date. */
  public Path eventLog() {
    return directory.resolve(ClusterBackup.EVENT_LOG);
  }

  /**
   * Verifies the event log, including its older parts, and publishes the new backup. If {@code
   * copied} lacks the cache or the key-value store, the new backup takes that system and its start
   * time from the previous backup.
   *
   * @param progress receives the number of bytes that have been read so far
   */
  public ClusterBackup finish(
      Instant started, BackupManifest.Contents copied, LongConsumer progress) throws IOException {
    if (previous == null) {
      return publish(started, copied, progress);
    }
    BackupManifest.Contents old = previous.contents();
    if (copied.cacheKeys().isEmpty() && old.cacheKeys().isPresent()) {
      keep(previous, ClusterBackup.cacheName(previous.number()), cacheFile());
    }
    if (copied.store().isEmpty() && old.store().isPresent()) {
      keep(previous, ClusterBackup.storeName(previous.number()), storeFile());
    }
    var contents =
        new BackupManifest.Contents(
            copied.cacheKeys().or(old::cacheKeys),
            copied.store().or(old::store),
            copied.eventPosition(),
            copied.cacheKeys().isPresent() ? copied.cacheShape() : old.cacheShape());
    return publish(contents.equals(copied) ? started : previous.started(), contents, progress);
  }

  private ClusterBackup publish(
      Instant started, BackupManifest.Contents contents, LongConsumer progress) throws IOException {
    int eventParts = 0;
    if (contents.eventPosition().isPresent()) {
      Backup events = Backup.open(eventLog());
      events.verifyEntries();
      eventParts = events.parts();
    }
    SortedMap<String, String> checksums = new TreeMap<>();
    long done = 0;
    for (String name : ClusterBackup.names(number, contents, eventParts)) {
      Path file = directory.resolve(name);
      long before = done;
      checksums.put(name, ClusterBackup.checksum(file, bytes -> progress.accept(before + bytes)));
      done += Files.size(file);
    }
    BackupManifest manifest = new BackupManifest(number, started, contents, checksums);
    DurableFiles.syncDirectory(directory);
    DurableFiles.replace(
        directory.resolve(ClusterBackup.MANIFEST),
        out -> {
          out.write(manifest.encode());
          mayBePublished = true;
        });
    for (String name : names(directory)) {
      if (isOwnSnapshot(name) && !checksums.containsKey(name)) {
        Files.delete(directory.resolve(name));
      }
    }
    return new ClusterBackup(directory, manifest);
  }

  /** Copies a file of the previous backup. A corrupt file must not get a new, valid checksum. */
  private void keep(BackupManifest owner, String name, Path target) throws IOException {
    Path source = directory.resolve(name);
    try (FileChannel out = DurableFiles.create(target)) {
      Files.copy(source, Channels.newOutputStream(out));
      out.force(true);
    }
    if (!ClusterBackup.checksum(target, _ -> {}).equals(owner.checksums().get(name))) {
      throw ClusterBackup.damaged(source, "it is truncated or corrupt");
    }
  }

  /**
   * Releases the directory. If the backup was not finished, its files are deleted, except for the
   * complete parts of the event log, which the next backup continues.
   */
  @Override
  public void close() throws IOException {
    try (lock) {
      if (!mayBePublished) {
        Files.deleteIfExists(cacheFile());
        Files.deleteIfExists(storeFile());
      }
    }
  }
}
