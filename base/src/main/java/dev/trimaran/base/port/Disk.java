package dev.trimaran.base.port;

import java.io.IOException;
import java.util.List;

/**
 * A directory tree that belongs to one node. Paths are relative, {@code /}-separated, without
 * {@code ..}.
 *
 * <p>A crash loses whatever was not synced. {@link DiskFile#sync} syncs the content of a file,
 * {@link #syncDirectory} its name (create, rename, delete). Opening, listing and reading block, so
 * only a starting node or a thread that may wait does that. Everything else is asynchronous.
 * Operations of one {@link IoQueue} take effect and complete in the order in which they were
 * submitted.
 */
public interface Disk {

  /** The queue of an operation. There are two, so that bulk work never delays the log. */
  enum IoQueue {
    /** The write-ahead log. */
    LOG,
    /** Snapshots, preallocation, deletion. */
    BULK
  }

  /**
   * Names of the files directly in {@code directory}, sorted; empty when it does not exist. Blocks.
   */
  List<String> list(String directory) throws IOException;

  /** Whether the file exists. Blocks. */
  boolean exists(String path) throws IOException;

  /**
   * Opens a file for reading and writing, creating it and its directories when absent. Blocks.
   *
   * @throws DiskFullException when there is no room for a new file
   * @throws IOException when the file cannot be opened
   */
  DiskFile open(String path, IoQueue queue) throws IOException;

  /** Renames atomically, replacing {@code to}; durable after {@link #syncDirectory}. */
  void rename(String from, String to, IoQueue queue, Completion completion);

  /** Deletes a file; deleting one that is absent succeeds. */
  void delete(String path, IoQueue queue, Completion completion);

  /** Makes the names in {@code directory} durable. */
  void syncDirectory(String directory, IoQueue queue, Completion completion);

  /** The directory where operators find the files, for messages to them only. */
  default String place() {
    return ".";
  }

  /** The full name of a file or directory of this disk, for messages to operators. */
  default String describe(String path) {
    String full = place() + "/" + path;
    return full.startsWith("./") ? full.substring(2) : full;
  }

  /** Bytes that can still be written. Blocks briefly. */
  long usableBytes() throws IOException;
}
