package dev.trimaran.cache.core.stream;

import org.jspecify.annotations.Nullable;

/**
 * Which entries to remove from the beginning of a stream.
 *
 * @param maxLength so many stay at least; 0 where {@code minId} decides
 * @param minId entries from this id on stay; null where {@code maxLength} decides
 * @param approximate whether only whole chunks are removed
 * @param limit the most entries to remove, 0 for any number; only where it is approximate
 */
record Trim(long maxLength, @Nullable StreamId minId, boolean approximate, long limit) {

  static Trim toLength(long maxLength) {
    return new Trim(maxLength, null, false, 0);
  }

  static Trim below(StreamId minId) {
    return new Trim(0, minId, false, 0);
  }

  Trim byWholeChunks(long mostEntries) {
    return new Trim(maxLength, minId, true, mostEntries);
  }

  /** Whether the first chunk of a stream of that length goes as a whole. */
  boolean removes(StreamChunk chunk, long length) {
    return minId == null
        ? length > maxLength && length - chunk.live() >= maxLength
        : minId.isAfter(chunk.lastId());
  }

  /** Whether the first entry of a stream of that length goes. */
  boolean removes(ChunkReader entry, long length) {
    return minId == null ? length > maxLength : entry.isBefore(minId);
  }
}
