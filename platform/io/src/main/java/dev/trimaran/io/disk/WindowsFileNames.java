package dev.trimaran.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.file.WindowsRetries;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File name operations on Windows, which differs from POSIX in four ways:
 *
 * <ul>
 *   <li>A directory cannot be opened, so it cannot be synced. Because NTFS journals directory
 *       changes in order, this class can sync the renamed file instead. PostgreSQL does the same.
 *   <li>The name of a deleted file may remain in use until the last channel to the file is closed.
 *       To free the name immediately, this class first moves the file to a trash directory. Windows
 *       allows moving an open file.
 *   <li>An open file cannot be replaced. This class first moves the old file to the trash, under a
 *       name that encodes its original path. If the process crashes before the new file is in
 *       place, recovery moves the old file back.
 *   <li>A virus scanner may briefly hold a file open, which blocks renames. Renames are therefore
 *       retried.
 * </ul>
 */
final class WindowsFileNames implements FileNames {

  static final String TRASH_DIRECTORY = ".trash";

  /**
   * The prefix added to the name of a file that is moved to the trash because another file replaces
   * it. At startup, such a file is restored if its replacement is missing.
   */
  static final String REPLACED_PREFIX = "replaced-";

  private static final Logger LOG = LoggerFactory.getLogger(FileDisk.class);

  private final Path root;
  private final Path trash;

  private WindowsFileNames(Path root) {
    this.root = root;
    this.trash = root.resolve(TRASH_DIRECTORY);
  }

  /**
   * Undoes any file replacement that a crash interrupted, and empties the trash. The caller must
   * hold the directory lock.
   */
  static WindowsFileNames recover(Path root) throws IOException {
    WindowsFileNames names = new WindowsFileNames(root);
    Files.createDirectories(names.trash);
    try (Stream<Path> files = Files.list(names.trash)) {
      for (Path file : files.toList()) {
        names.restoreOrDiscard(file);
      }
    }
    return names;
  }

  private void restoreOrDiscard(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    if (!name.startsWith(REPLACED_PREFIX)) {
      purge(file);
      return;
    }
    Path original =
        root.resolve(URLDecoder.decode(name.substring(REPLACED_PREFIX.length()), UTF_8));
    if (Files.notExists(original)) {
      move(file, original);
    } else {
      delete(file);
    }
  }

  @Override
  public synchronized <T> T lookUp(Lookup<T> lookup) throws IOException {
    return lookup.run();
  }

  @Override
  public void prepare(Path directory) {}

  @Override
  public void rename(Path source, Path target) throws IOException {
    replace(source, target);
    try (FileChannel renamed = FileChannel.open(target, StandardOpenOption.WRITE)) {
      renamed.force(true);
    }
  }

  private synchronized void replace(Path source, Path target) throws IOException {
    try {
      Files.move(source, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (NoSuchFileException e) {
      throw e;
    } catch (FileSystemException e) {
      if (Files.exists(target)) {
        replaceOpenFile(source, target);
      } else {
        move(source, target);
      }
    }
  }

  private void replaceOpenFile(Path source, Path target) throws IOException {
    String path = root.relativize(target).toString();
    Path old = trash.resolve(REPLACED_PREFIX + URLEncoder.encode(path, UTF_8));
    move(target, old);
    try {
      move(source, target);
    } catch (IOException e) {
      move(old, target);
      throw e;
    }
    delete(old);
  }

  @Override
  public synchronized void delete(Path file) throws IOException {
    if (!Files.notExists(file)) {
      Path discarded = trash.resolve(UUID.randomUUID().toString());
      move(file, discarded);
      purge(discarded);
    }
  }

  private static void purge(Path discarded) {
    try {
      Files.deleteIfExists(discarded);
    } catch (IOException e) {
      LOG.warn("cannot delete {}; will retry at the next start: {}", discarded, e.toString());
    }
  }

  private static void move(Path source, Path target) throws IOException {
    WindowsRetries.run(target, () -> Files.move(source, target, StandardCopyOption.ATOMIC_MOVE));
  }

  @Override
  public void sync(Path directory) {}

  @Override
  public void close() {}
}
