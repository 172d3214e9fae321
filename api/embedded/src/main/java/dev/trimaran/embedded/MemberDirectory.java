package dev.trimaran.embedded;

import dev.trimaran.base.file.FileTrees;
import dev.trimaran.client.failure.TrimaranException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The exclusive use of the data directory {@code PARENT/NAME}, through a lock on {@code
 * PARENT/NAME.lock}. The lock lets instances on one machine choose different members before any
 * server starts.
 */
final class MemberDirectory implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(EmbeddedMember.class);
  private static final String PREFIX = "trimaran-member-";
  private static final Pattern TEMPORARY = Pattern.compile(PREFIX + "(\\d{1,18})-\\d+");
  private static final String TEMPORARY_NAME = "data";

  /** The server's log rejects writes below this amount of free space. */
  static final long MIN_FREE_BYTES = 256L << 20;

  /**
   * The directories that this JVM uses. Closing a second channel to a lock file would release the
   * lock.
   */
  private static final Set<Path> CLAIMED = ConcurrentHashMap.newKeySet();

  private final Path parent;
  private final Path path;
  private final FileChannel lock;
  private final boolean isTemporary;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private MemberDirectory(Path parent, Path path, FileChannel lock, boolean isTemporary) {
    this.parent = parent;
    this.path = path;
    this.lock = lock;
    this.isTemporary = isTemporary;
  }

  /** Returns the directory of a member, or empty if another instance uses it. */
  static Optional<MemberDirectory> claim(Path parent, String name) throws IOException {
    Files.createDirectories(parent);
    return claim(parent, name, false);
  }

  private static Optional<MemberDirectory> claim(Path parent, String name, boolean isTemporary)
      throws IOException {
    Path path = parent.toRealPath().resolve(name);
    if (!CLAIMED.add(path)) {
      return Optional.empty();
    }
    FileChannel lock = null;
    boolean isLocked = false;
    try {
      lock =
          FileChannel.open(
              parent.resolve(name + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      isLocked = lock.tryLock() != null;
      return isLocked
          ? Optional.of(new MemberDirectory(parent, path, lock, isTemporary))
          : Optional.empty();
    } finally {
      if (!isLocked) {
        if (lock != null) {
          lock.close();
        }
        CLAIMED.remove(path);
      }
    }
  }

  /**
   * Creates a directory that {@link #close} deletes, and deletes this user's temporary directories
   * whose process has exited.
   */
  static MemberDirectory temporary(Path root) throws IOException {
    Path own = Files.createTempDirectory(root, PREFIX + ProcessHandle.current().pid() + "-");
    MemberDirectory directory = claim(own, TEMPORARY_NAME, true).orElseThrow();
    try (DirectoryStream<Path> others = Files.newDirectoryStream(root, PREFIX + "*")) {
      for (Path other : others) {
        Matcher name = TEMPORARY.matcher(other.getFileName().toString());
        if (name.matches()
            && ProcessHandle.of(Long.parseLong(name.group(1))).isEmpty()
            && Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
            && Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own))) {
          // The lock protects a process in another container, whose ID is not visible here.
          claim(other, TEMPORARY_NAME, true).ifPresent(MemberDirectory::close);
        }
      }
    } catch (IOException e) {
      LOG.debug("cannot delete abandoned directories in {}", root, e);
    }
    return directory;
  }

  /** A new node becomes ready only after a write. An existing node can still serve reads. */
  void checkSpace(long freeBytes) {
    if (freeBytes < MIN_FREE_BYTES && Files.notExists(path)) {
      throw TrimaranException.failed(
          "NO_SPACE",
          "a new member needs %s MiB of free disk space, but %s has %s MiB"
              .formatted(MIN_FREE_BYTES >> 20, parent, freeBytes >> 20),
          "free some space, or set another directory");
    }
  }

  long freeBytes() {
    return parent.toFile().getUsableSpace();
  }

  Path path() {
    return path;
  }

  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    try {
      lock.close();
      if (isTemporary) {
        FileTrees.delete(parent);
      }
    } catch (IOException e) {
      LOG.warn("cannot release {}: {}", path, e.toString());
    } finally {
      CLAIMED.remove(path);
    }
  }
}
