package dev.trimaran.learn.store;

import java.util.List;

/**
 * An append-only file of frames. Every synced frame survives a crash. Of the unsynced frames, the
 * first few may survive, but a frame never survives in part. The grader simulates a crash by
 * throwing an exception from these methods, so do not catch it.
 */
public interface Journal {

  /** Returns all frames, oldest first. This reads the whole file, so call it only at startup. */
  List<List<StoredEvent>> frames();

  /** Appends a frame. It is not durable until {@link #sync} returns. */
  void write(List<StoredEvent> frame);

  /** Blocks until all written frames are on disk. */
  void sync();
}
