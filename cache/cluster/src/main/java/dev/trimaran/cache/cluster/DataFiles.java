package dev.trimaran.cache.cluster;

import org.jspecify.annotations.Nullable;

/** The port to a node's data directory as a whole. It is used only after the files are loaded. */
public interface DataFiles {

  /** The kinds of append-only log. */
  enum Log {
    NONE,
    UNSYNCED,
    /** Every write is synced before it is acknowledged. */
    SYNCED
  }

  /** Returns the kind of log from which the node has loaded its replicas. */
  Log logAtStart();

  /** Returns whether the node has data files, or is currently configured to write some. */
  boolean mayHaveData();

  /** Returns whether the loaded files contained every write that the node had acknowledged. */
  boolean wereCurrentAtStart();

  /** Records that no shard depends on writes that the loaded files may have lacked. */
  void markCurrent();

  /**
   * Continues in new files, and moves the existing files to a directory of their own instead of
   * deleting them. This is not an effect, because it must precede the next log record.
   *
   * @return the path of that directory, or null if the node has no files
   */
  @Nullable String setAside();

  /**
   * Returns the directory to which the node has moved damaged files instead of loading them, or
   * null if there are no such files. This method may also be called while the files are loading.
   */
  @Nullable String discardedFiles();

  /** Deletes the files in {@link #discardedFiles}, because other nodes have their data. */
  void deleteDiscardedFiles();
}
