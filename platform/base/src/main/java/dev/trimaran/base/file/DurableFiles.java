package dev.trimaran.base.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/**
 * Writes files so that they survive a power failure. The content is written to a temporary file,
 * which is synced and renamed, and then the directory is synced. A reader therefore finds the old
 * or the new content, also after a failure. Missing parent directories are created and synced too.
 *
 * <p>Only the owner can read the new files and directories, unless a method's name says "public".
 * On Windows, they inherit the access control list of their parent directory instead.
 */
public final class DurableFiles {
  /** The suffix of a file that has not been renamed yet. */
  public static final String TEMPORARY_SUFFIX = ".new";

  private static final int BUFFER_BYTES = 1 << 16;

  /** Produces the content of a file. */
  @FunctionalInterface
  public interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  private DurableFiles() {}

  /** Creates or replaces a small UTF-8 file. Of concurrent writers, the last one wins. */
  public static void write(Path file, String text) throws IOException {
    replace(file, uniqueSibling(file), out -> out.write(text.getBytes(UTF_8)), false);
  }

  /** Like {@link #write}, for a file that all users may read. */
  public static void writePublic(Path file, String text) throws IOException {
    replace(file, uniqueSibling(file), out -> out.write(text.getBytes(UTF_8)), true);
  }

  /**
   * Creates or replaces a file that has one writer at a time. The temporary file always has the
   * same name, so that the next attempt reclaims the space that a crash has left occupied.
   */
  public static void replace(Path file, Content content) throws IOException {
    replace(file, file.resolveSibling(file.getFileName() + TEMPORARY_SUFFIX), content, false);
  }

  private static void replace(Path file, Path temporary, Content content, boolean isPublic)
      throws IOException {
    createDirectories(parent(file), isPublic);
    try {
      try (FileChannel channel = create(temporary)) {
        if (isPublic && hasPermissions(file)) {
          Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rw-r--r--"));
        }
        var out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
        content.writeTo(out);
        out.flush();
        channel.force(true);
      }
      rename(temporary, file);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Opens an empty file, replacing any existing file. The caller syncs it. */
  public static FileChannel create(Path file) throws IOException {
    // An existing file might be readable by other users.
    WindowsRetries.run(file, () -> Files.deleteIfExists(file));
    return FileChannel.open(
        file,
        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
        permissions(file, "rw-------"));
  }

  /** Renames a synced file within its directory, replacing any existing target. */
  public static void rename(Path source, Path target) throws IOException {
    WindowsRetries.run(target, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
    if (Platform.hasWindowsRules(target)) {
      // NTFS journals changes in order, so syncing the file also makes its new name durable.
      WindowsRetries.run(target, () -> syncFile(target));
    } else {
      syncDirectory(parent(target));
    }
  }

  private static void syncFile(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Deletes a file if it exists. */
  public static void delete(Path file) throws IOException {
    if (!Files.notExists(file, LinkOption.NOFOLLOW_LINKS)) {
      WindowsRetries.run(file, () -> Files.deleteIfExists(file));
      syncDirectory(parent(file));
    }
  }

  /** Creates a directory and its parents. Existing directories are left unchanged. */
  public static void createDirectories(Path directory) throws IOException {
    createDirectories(directory, false);
  }

  /** Like {@link #createDirectories(Path)}, with the permissions that the umask allows. */
  public static void createPublicDirectories(Path directory) throws IOException {
    createDirectories(directory, true);
  }

  private static void createDirectories(Path directory, boolean isPublic) throws IOException {
    if (Files.isDirectory(directory)) {
      return;
    }
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null) {
      createDirectories(parent, isPublic);
    }
    try {
      Files.createDirectory(
          directory, permissions(directory, isPublic ? "rwxrwxrwx" : "rwx------"));
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw e;
      }
    }
    if (parent != null) {
      syncDirectory(parent);
    }
  }

  /** Syncs a directory's entries to disk. Does nothing on Windows, which has no such call. */
  public static void syncDirectory(Path directory) throws IOException {
    if (!Platform.hasWindowsRules(directory)) {
      try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
  }

  private static Path uniqueSibling(Path file) {
    String random = Long.toHexString(new Random().nextLong());
    return file.resolveSibling("." + random + TEMPORARY_SUFFIX);
  }

  private static Path parent(Path file) {
    return Objects.requireNonNull(file.toAbsolutePath().getParent());
  }

  private static boolean hasPermissions(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static FileAttribute<?>[] permissions(Path path, String permissions) {
    return hasPermissions(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
