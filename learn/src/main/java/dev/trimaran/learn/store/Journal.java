package dev.trimaran.learn.store;

import java.util.List;

/**
 * An append-only file. Each write appends one <em>frame</em>, which is a list of events.
 *
 * <p>Every synced frame survives a crash. A frame written after the last sync may or may not
 * survive. If it does, all earlier frames survive too. A frame is never partly saved. The grader
 * simulates a crash by throwing an exception from these methods, so do not catch exceptions from
 * them.
 */
public interface Journal {

  /** Returns all frames, oldest first. This reads the whole file, so call it only at startup. */
  List<List<StoredEvent>> frames();

  /** Appends a frame. It is not durable until {@link #sync} returns. */
  void write(List<StoredEvent> frame);

  /** Blocks until all written frames are on disk. */
  void sync();
}
