package dev.trimaran.events.client.archive;

import dev.trimaran.base.file.DurableFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A backup directory, as it was when it was opened. A backup consists of numbered files called
 * <em>parts</em>. Each part holds the log entries that follow those of the previous part.
 */
public final class Backup {

  private static final String LOCK = "lock";
  private static final String SUFFIX = ".part";

  private final Path directory;
  private final List<BackupPart> parts;

  private Backup(Path directory, List<BackupPart> parts) {
    this.directory = directory;
    this.parts = List.copyOf(parts);
  }

  /** Returns the file name of a part. The first part has the number 1. */
  public static String name(long number) {
    return String.format(Locale.ROOT, "%010d%s", number, SUFFIX);
  }

  /**
   * Opens a backup. If the directory is missing or empty, the backup is empty. This method reads
   * the header and footer of each part and verifies that each part continues the previous one. The
   * entries are verified later, by {@link #read}.
   *
   * @throws BadBackupException if the directory contains other files, or if a part is missing or
   *     does not continue the previous part
   */
  public static Backup open(Path directory) throws IOException {
    return open(directory, files(directory));
  }

  /** Opens the backup as it was when it had {@code count} parts. Later parts are not read. */
  public static Backup openFirst(Path directory, int count) throws IOException {
    return open(
        directory,
        IntStream.rangeClosed(1, count).mapToObj(n -> directory.resolve(name(n))).toList());
  }

  private static Backup open(Path directory, List<Path> files) throws IOException {
    List<BackupPart> parts = new ArrayList<>();
    for (Path file : files) {
      BackupPart part = BackupPart.open(file);
      BackupPart previous = parts.isEmpty() ? null : parts.getLast();
      long number = parts.size() + 1L;
      if (!file.endsWith(name(number)) || part.header().number() != number) {
        throw new BadBackupException(
            directory, "part " + name(number) + " is missing", "restore it from a copy");
      }
      boolean isContiguous =
          previous == null
              ? part.header().firstIndex() == 1 && part.header().previousChecksum() == 0
              : part.header().previousChecksum() == previous.checksum()
                  && part.header().clusterId() == previous.header().clusterId()
                  && part.header().firstIndex() == previous.footer().lastIndex() + 1;
      if (!isContiguous) {
        throw BadBackupException.damaged(file, "it does not continue the previous part");
      }
      parts.add(part);
    }
    return new Backup(directory, parts);
  }

  private static List<Path> files(Path directory) throws IOException {
    if (!Files.exists(directory)) {
      return List.of();
    }
    if (!Files.isDirectory(directory)) {
      throw new BadBackupException(directory, "it is a file", "a backup must be a directory");
    }
    List<Path> found = new ArrayList<>();
    try (var files = Files.list(directory)) {
      for (Path file : files.sorted().toList()) {
        String name = String.valueOf(file.getFileName());
        if (name.endsWith(SUFFIX)) {
          found.add(file);
        } else if (!name.equals(LOCK) && !name.equals(PartWriter.TEMPORARY)) {
          throw new BadBackupException(
              directory,
              "it contains " + name + ", which is not part of a backup",
              "choose another directory");
        }
      }
    }
    return found;
  }

  /** Returns whether the backup has no parts. */
  public boolean isEmpty() {
    return parts.isEmpty();
  }

  /** Returns whether the last backup run completed. */
  public boolean isComplete() {
    return !parts.isEmpty() && parts.getLast().footer().complete();
  }

  /** Returns the index of the last entry, or 0 if there is none. */
  public long lastIndex() {
    return parts.isEmpty() ? 0 : parts.getLast().footer().lastIndex();
  }

  /** Returns the position that follows the last event of a complete backup. */
  public long nextPosition() {
    return parts.isEmpty() ? 0 : parts.getLast().footer().nextPosition();
  }

  /** Returns the cluster id, or 0 for an empty backup. */
  public long clusterId() {
    return parts.isEmpty() ? 0 : parts.getLast().header().clusterId();
  }

  /**
   * Returns the resume point, an opaque token that tells the server where to continue the backup.
   * Returns an empty array for an empty backup.
   */
  public byte[] resume() {
    return parts.isEmpty() ? new byte[0] : parts.getLast().footer().resume();
  }

  /** Returns the size on disk in bytes. */
  public long bytes() {
    return parts.stream().mapToLong(BackupPart::bytes).sum();
  }

  /** Returns the number of part files. */
  public int parts() {
    return parts.size();
  }

  @Nullable BackupPart last() {
    return parts.isEmpty() ? null : parts.getLast();
  }

  /** Returns a reader for all entries. */
  public BackupReader read() {
    return new BackupReader(parts);
  }

  /**
   * Reads all entries and checks their checksums.
   *
   * @throws BadBackupException if the backup is corrupt
   */
  public void verifyEntries() throws IOException {
    try (BackupReader reader = read()) {
      while (reader.next() != null) {
        // The reader verifies each entry.
      }
    }
  }

  /**
   * Opens a writer that continues the backup. Only one writer can be open at a time.
   *
   * @param partBytes the amount of entry data after which a part is completed and a new one is
   *     started
   * @throws BadBackupException if another writer is using the directory
   */
  public BackupWriter write(long partBytes) throws IOException {
    DurableFiles.createDirectories(directory);
    return new BackupWriter(directory, last(), partBytes, lock(directory, LOCK));
  }

  /** Locks the file {@code name} in a backup directory, until the returned channel is closed. */
  public static FileChannel lock(Path directory, String name) throws IOException {
    FileChannel lock =
        FileChannel.open(
            directory.resolve(name), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!tryLock(lock)) {
      lock.close();
      throw new BadBackupException(
          directory, "another backup is writing to it", "wait for that backup to finish");
    }
    return lock;
  }

  private static boolean tryLock(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false; // another writer in this process holds the lock
    }
  }
}
