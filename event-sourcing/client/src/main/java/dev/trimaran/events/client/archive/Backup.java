package dev.trimaran.events.client.archive;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The backup in a directory, as it was when it was opened. */
public final class Backup {

  private static final String LOCK = "lock";
  private static final String SUFFIX = ".part";

  private final Path directory;
  private final List<BackupPart> parts;

  private Backup(Path directory, List<BackupPart> parts) {
    this.directory = directory;
    this.parts = List.copyOf(parts);
  }

  static String name(long number) {
    return String.format(Locale.ROOT, "%010d%s", number, SUFFIX);
  }

  /**
   * Opens a backup; it is empty if the directory is absent or empty. This reads the header and
   * footer of each part and checks that the parts fit together. {@link #read} checks the entries
   * between.
   *
   * @throws BadBackupException when the directory has other files, or parts that do not fit
   *     together
   */
  public static Backup open(Path directory) throws IOException {
    List<BackupPart> parts = new ArrayList<>();
    for (Path file : files(directory)) {
      BackupPart part = BackupPart.open(file);
      BackupPart before = parts.isEmpty() ? null : parts.getLast();
      long number = parts.size() + 1L;
      if (!file.endsWith(name(number)) || part.header().number() != number) {
        throw new BadBackupException(
            directory, "part " + name(number) + " is missing", "restore it from a copy");
      }
      boolean fits =
          before == null
              ? part.header().firstIndex() == 1 && part.header().before() == 0
              : part.header().before() == before.checksum()
                  && part.header().clusterId() == before.header().clusterId()
                  && part.header().firstIndex() == before.footer().lastIndex() + 1;
      if (!fits) {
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

  /** Whether the backup has no parts. */
  public boolean isEmpty() {
    return parts.isEmpty();
  }

  /** Whether the last run has completed. */
  public boolean isWhole() {
    return !parts.isEmpty() && parts.getLast().footer().whole();
  }

  /** The index of the last entry; 0 for none. */
  public long lastIndex() {
    return parts.isEmpty() ? 0 : parts.getLast().footer().lastIndex();
  }

  /** The position of the next event after a complete backup. */
  public long nextPosition() {
    return parts.isEmpty() ? 0 : parts.getLast().footer().nextPosition();
  }

  /** The id of the cluster; 0 for an empty backup. */
  public long clusterId() {
    return parts.isEmpty() ? 0 : parts.getLast().header().clusterId();
  }

  /** The resume point for the server; empty for an empty backup. */
  public byte[] resume() {
    return parts.isEmpty() ? new byte[0] : parts.getLast().footer().resume();
  }

  /** The size on disk. */
  public long bytes() {
    return parts.stream().mapToLong(BackupPart::bytes).sum();
  }

  /** The number of its files. */
  public int parts() {
    return parts.size();
  }

  @Nullable BackupPart last() {
    return parts.isEmpty() ? null : parts.getLast();
  }

  /** Reads all entries. */
  public BackupReader read() {
    return new BackupReader(parts);
  }

  /**
   * Continues the backup. Only one writer at a time.
   *
   * @param partBytes the most bytes of data in a part, unless a single entry is larger
   * @throws BadBackupException when another process writes to it
   */
  public BackupWriter write(long partBytes) throws IOException {
    PrivateFiles.makeDirectories(directory);
    FileChannel lock =
        FileChannel.open(
            directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!isMine(lock)) {
      lock.close();
      throw new BadBackupException(
          directory, "another backup is writing to it", "wait for that backup to finish");
    }
    return new BackupWriter(directory, last(), partBytes, lock);
  }

  private static boolean isMine(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false; // another writer in this process has it
    }
  }
}
