package dev.trimaran.base.port;

import java.io.IOException;
import java.util.List;

/**
 * A directory tree that belongs to one node. Paths are relative, use {@code /} as the separator,
 * and must not contain {@code ..}.
 *
 * <p>A crash may lose anything that has not been synced. {@link DiskFile#sync} makes the content of
 * a file durable, and {@link #syncDirectory} makes the creation, renaming or deletion of a file
 * durable.
 *
 * <p>The methods that open, list or read files are blocking, so they should be used only during
 * startup or on a thread that is allowed to wait. All other operations are asynchronous. Operations
 * on the same {@link IoQueue} take effect and complete in submission order.
 */
public interface Disk {

  /**
   * The queue in which an operation runs. Bulk work has its own queue so that it never delays
   * writes to the write-ahead log.
   */
  enum IoQueue {
    /** The queue for the write-ahead log. */
    LOG,
    /** The queue for snapshots, preallocation and deletion. */
    BULK
  }

  /**
   * Returns the sorted names of the files directly in {@code directory}, or an empty list if the
   * directory does not exist. This method blocks.
   */
  List<String> list(String directory) throws IOException;

  /** Returns whether the file exists. This method blocks. */
  boolean exists(String path) throws IOException;

  /**
   * Opens a file for reading and writing, and creates it and its parent directories if necessary.
   * This method blocks.
   *
   * @throws DiskFullException if there is no space for a new file
   * @throws IOException if the file cannot be opened
   */
  DiskFile open(String path, IoQueue queue) throws IOException;

  /**
   * Renames a file atomically, replacing the target file if it exists. The change is durable after
   * {@link #syncDirectory}.
   */
  void rename(String from, String to, IoQueue queue, Completion completion);

  /**
   * Deletes a file. Succeeds if the file does not exist. Wait for the completion before reusing the
   * path, because {@link #open} bypasses the queue and would open the file that is being deleted.
   */
  void delete(String path, IoQueue queue, Completion completion);

  /** Makes the directory entries of {@code directory} durable. */
  void syncDirectory(String directory, IoQueue queue, Completion completion);

  /**
   * Tells the disk that the caller is about to block until its pending operations have finished. A
   * real disk ignores this. A simulated disk finishes them at once, because virtual time cannot
   * pass while a caller blocks.
   */
  default void beforeBlocking() {}

  /** Returns the path of the root directory, for use in messages only. */
  default String place() {
    return ".";
  }

  /** Returns the full path of a file or directory on this disk, for use in messages. */
  default String describe(String path) {
    String full = place() + "/" + path;
    return full.startsWith("./") ? full.substring(2) : full;
  }

  /** Returns the free space in bytes. This method blocks briefly. */
  long usableBytes() throws IOException;
}
