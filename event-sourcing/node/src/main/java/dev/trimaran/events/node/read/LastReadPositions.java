package dev.trimaran.events.node.read;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the revision and log position of the event that was last read from each stream. Higher
 * revisions always have higher positions. The next read of the stream therefore needs to search
 * only the part of the index before that position, or only the part after it.
 */
final class LastReadPositions {

  /** The revision and the position of an event. */
  record ReadPosition(long revision, long position) {}

  private static final int MAX_STREAMS = 4096;

  /** The maximum length of a remembered stream name, which bounds memory use. */
  private static final int MAX_NAME_LENGTH = 256;

  private final LinkedHashMap<String, ReadPosition> positions =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, ReadPosition> eldest) {
          return size() > MAX_STREAMS;
        }
      };

  synchronized @Nullable ReadPosition get(String stream) {
    return positions.get(stream);
  }

  synchronized void set(String stream, ReadPosition mark) {
    if (stream.length() <= MAX_NAME_LENGTH) {
      positions.put(stream, mark);
    }
  }
}
