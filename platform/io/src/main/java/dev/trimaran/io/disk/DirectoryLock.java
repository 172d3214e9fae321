package dev.trimaran.io.disk;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A lock that prevents two nodes, in the same or different processes, from using one data
 * directory.
 */
final class DirectoryLock implements Closeable {

  /** The name of the lock file. */
  static final String NAME = ".lock";

  /**
   * The directories that this process has locked. Their lock files must not be opened again,
   * because on POSIX systems, closing any channel to a file releases the process's lock on that
   * file.
   */
  private static final Set<Path> LOCKED_DIRECTORIES = ConcurrentHashMap.newKeySet();

  private final Path directory;
  private final FileChannel channel;

  private DirectoryLock(Path directory, FileChannel channel) {
    this.directory = directory;
    this.channel = channel;
  }

  static DirectoryLock acquire(Path directory) throws IOException {
    Path real = directory.toRealPath();
    if (!LOCKED_DIRECTORIES.add(real)) {
      throw inUse(directory, null);
    }
    FileChannel locked = null;
    try {
      locked = lock(directory);
      return new DirectoryLock(real, locked);
    } finally {
      if (locked == null) {
        LOCKED_DIRECTORIES.remove(real);
      }
    }
  }

  private static FileChannel lock(Path directory) throws IOException {
    FileChannel channel =
        FileChannel.open(
            directory.resolve(NAME), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      FileLock lock = channel.tryLock();
      if (lock != null) {
        return channel;
      }
    } catch (OverlappingFileLockException e) {
      channel.close();
      throw inUse(directory, e);
    } catch (IOException e) {
      channel.close();
      throw new IOException(
          "cannot lock %s: %s. The file system must support file locks"
              .formatted(directory.resolve(NAME), e.getMessage()),
          e);
    }
    channel.close();
    throw inUse(directory, null);
  }

  private static IOException inUse(Path directory, @Nullable Exception cause) {
    return new IOException(
        "the data directory is in use: "
            + directory
            + " is locked by another node. If this node is already running, stop it first. If this"
            + " is a different node, give it a directory of its own",
        cause);
  }

  @Override
  public void close() throws IOException {
    if (!channel.isOpen()) {
      return; // already closed; another node may hold the lock by now
    }
    try {
      channel.close();
    } finally {
      LOCKED_DIRECTORIES.remove(directory);
    }
  }
}
