package dev.trimaran.operations.format;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.events.client.archive.Backup;
import dev.trimaran.events.client.archive.BadBackupException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * A complete backup of a whole cluster, as written by {@code trimaran backup}.
 *
 * <pre>
 *   manifest      the files of the backup with their checksums; see {@link BackupManifest}
 *   cache-7.rdb   the cache, in Redis's format
 *   store-7.db    the key-value store, as an etcd snapshot
 *   event-log/    the event store, as a {@link Backup}
 * </pre>
 *
 * <p>Only the files in the manifest belong to the backup. Other files are the remains of a later
 * backup that did not finish, and are ignored.
 */
public final class ClusterBackup {

  static final String MANIFEST = "manifest";
  static final String EVENT_LOG = "event-log";

  private static final int BUFFER_BYTES = 1 << 18;

  private final Path directory;
  private final BackupManifest manifest;

  ClusterBackup(Path directory, BackupManifest manifest) {
    this.directory = directory;
    this.manifest = manifest;
  }

  static String cacheName(long number) {
    return "cache-" + number + ".rdb";
  }

  static String storeName(long number) {
    return "store-" + number + ".db";
  }

  /** Returns whether {@code trimaran backup} has written to the directory, completely or not. */
  public static boolean existsIn(Path directory) {
    return List.of(MANIFEST, ClusterBackupWriter.LOCK, EVENT_LOG).stream()
        .anyMatch(name -> Files.exists(directory.resolve(name)));
  }

  /**
   * Reads the manifest. The other files are checked by {@link #verify}.
   *
   * @throws BadBackupException if the manifest is missing, corrupt or from a later release
   */
  public static ClusterBackup open(Path directory) throws IOException {
    Path file = directory.resolve(MANIFEST);
    if (!Files.exists(file)) {
      throw new BadBackupException(
          directory,
          "it has no manifest, so it contains no complete backup",
          "run trimaran backup --to " + directory + ", or use another backup");
    }
    BackupManifest manifest = BackupManifest.read(file);
    ClusterBackup backup = new ClusterBackup(directory, manifest);
    List<String> expected = names(manifest.number(), manifest.contents(), backup.eventParts());
    if (!Set.copyOf(expected).equals(manifest.checksums().keySet())) {
      throw damaged(file, "it does not list the expected files");
    }
    return backup;
  }

  /** Returns the files that a backup with the given contents consists of. */
  static List<String> names(long number, BackupManifest.Contents contents, int eventParts) {
    List<String> names = new ArrayList<>();
    contents.cacheKeys().ifPresent(_ -> names.add(cacheName(number)));
    contents.store().ifPresent(_ -> names.add(storeName(number)));
    for (int part = 1; part <= eventParts; part++) {
      names.add(EVENT_LOG + "/" + Backup.name(part));
    }
    return names;
  }

  private int eventParts() {
    return (int)
        manifest.checksums().keySet().stream().filter(name -> name.startsWith(EVENT_LOG)).count();
  }

  public BackupManifest manifest() {
    return manifest;
  }

  /** Returns the cache's file, if the backup includes the cache. */
  public Optional<Path> cache() {
    return manifest
        .contents()
        .cacheKeys()
        .map(_ -> directory.resolve(cacheName(manifest.number())));
  }

  /** Returns the key-value store's file, if the backup includes that store. */
  public Optional<Path> store() {
    return manifest.contents().store().map(_ -> directory.resolve(storeName(manifest.number())));
  }

  /** Opens the event log, which is empty if the backup contains no events. */
  public Backup events() throws IOException {
    return Backup.openFirst(directory.resolve(EVENT_LOG), eventParts());
  }

  /**
   * Returns the total size of the backup's files.
   *
   * @throws BadBackupException if a file is missing
   */
  public long bytes() throws IOException {
    long bytes = 0;
    for (String name : manifest.checksums().keySet()) {
      bytes += Files.size(existing(name));
    }
    return bytes;
  }

  /**
   * Compares every file with its checksum.
   *
   * @param progress receives the number of bytes that have been verified so far
   * @throws BadBackupException if a file is missing, truncated or corrupt
   */
  public void verify(LongConsumer progress) throws IOException {
    long done = 0;
    for (var expected : manifest.checksums().entrySet()) {
      Path file = existing(expected.getKey());
      long before = done;
      if (!checksum(file, bytes -> progress.accept(before + bytes)).equals(expected.getValue())) {
        throw damaged(file, "it is truncated or corrupt, because its checksum does not match");
      }
      done += Files.size(file);
    }
  }

  private Path existing(String name) throws BadBackupException {
    Path file = directory.resolve(name);
    if (!Files.exists(file)) {
      throw damaged(file, "it is missing");
    }
    return file;
  }

  static BadBackupException damaged(Path file, String problem) {
    return new BadBackupException(
        file, problem, "replace this file with an intact copy, or use another backup");
  }

  static String checksum(Path file, LongConsumer progress) throws IOException {
    MessageDigest digest = Digests.sha256();
    try (InputStream in = Files.newInputStream(file)) {
      byte[] buffer = new byte[BUFFER_BYTES];
      long total = 0;
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        digest.update(buffer, 0, count);
        total += count;
        progress.accept(total);
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }
}
