package dev.trimaran.learn.store;

import java.util.List;

/**
 * A file of frames. A crash keeps every frame that was synced, and of the others the first few or
 * none. It never keeps a part of a frame. A crash is an exception from these methods: let it pass.
 */
public interface Journal {

  /** All frames, oldest first. This reads the whole file, so it is for the start. */
  List<List<StoredEvent>> frames();

  void write(List<StoredEvent> frame);

  /** Returns when all that was written is on disk. */
  void sync();
}
