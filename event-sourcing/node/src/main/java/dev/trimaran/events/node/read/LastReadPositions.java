package dev.trimaran.events.node.read;

import dev.trimaran.events.node.memory.LruCache;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the revision and log position of the event that was last read from each stream. Higher
 * revisions always have higher positions. The next read of the stream therefore needs to search
 * only the part of the index before that position, or only the part after it.
 */
final class LastReadPositions {

  /** The revision and the position of an event. */
  record ReadPosition(long revision, long position) {}

  /** The maximum length of a remembered stream name, which bounds memory use. */
  private static final int MAX_NAME_LENGTH = 256;

  private final LruCache<String, ReadPosition> positions;

  LastReadPositions(LruCache<String, ReadPosition> positions) {
    this.positions = positions;
  }

  @Nullable ReadPosition get(String stream) {
    return positions.get(stream);
  }

  void set(String stream, ReadPosition mark) {
    if (stream.length() <= MAX_NAME_LENGTH) {
      positions.put(stream, mark, 2L * stream.length());
    }
  }
}
