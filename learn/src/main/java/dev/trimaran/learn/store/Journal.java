package dev.trimaran.learn.store;

import java.util.List;

/**
 * An append-only file. Each write appends one <em>frame</em>, which is a list of events. Every
 * synced frame survives a crash. Of the frames written after the last sync, the oldest few may also
 * survive. A frame always survives completely or not at all. The grader simulates a crash by
 * throwing an exception from these methods, so do not catch exceptions from them.
 */
public interface Journal {

  /** Returns all frames, oldest first. This reads the whole file, so call it only at startup. */
  List<List<StoredEvent>> frames();

  /** Appends a frame. It is not durable until {@link #sync} returns. */
  void write(List<StoredEvent> frame);

  /** Blocks until all written frames are on disk. */
  void sync();
}
