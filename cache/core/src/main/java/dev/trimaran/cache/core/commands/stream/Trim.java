package dev.trimaran.cache.core.commands.stream;

import org.jspecify.annotations.Nullable;

/**
 * Specifies which entries to remove from the start of a stream.
 *
 * @param maxLength the number of entries to keep; 0 when trimming by {@code minId}
 * @param minId the lowest ID to keep; null when trimming by {@code maxLength}
 * @param approximate whether entries are removed only in whole {@link StreamChunk chunks}
 * @param limit the maximum number of entries that an approximate trim removes, or 0 for no limit
 */
record Trim(long maxLength, @Nullable StreamId minId, boolean approximate, long limit) {

  static Trim toLength(long maxLength) {
    return new Trim(maxLength, null, false, 0);
  }

  static Trim below(StreamId minId) {
    return new Trim(0, minId, false, 0);
  }

  Trim byWholeChunks(long maxEntries) {
    return new Trim(maxLength, minId, true, maxEntries);
  }

  /**
   * Returns whether to remove the stream's first chunk entirely, given the stream's current length.
   */
  boolean shouldRemove(StreamChunk chunk, long length) {
    return minId == null
        ? length > maxLength && length - chunk.live() >= maxLength
        : minId.isAfter(chunk.lastId());
  }

  /** Returns whether to remove the stream's first entry, given the stream's current length. */
  boolean shouldRemove(ChunkReader entry, long length) {
    return minId == null ? length > maxLength : entry.isBefore(minId);
  }
}
