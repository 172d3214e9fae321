package dev.trimaran.cache.core.commands.stream;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Iterates over the entries in a range of IDs, in either direction. The stream must not be modified
 * while the cursor is in use.
 */
final class StreamCursor {

  private final TreeMap<StreamId, StreamChunk> chunks;
  private final StreamId start;
  private final StreamId end;
  private final boolean reverse;

  /** The chunk that {@link #entry} reads; null at the end. */
  private @Nullable StreamChunk chunk;

  private @Nullable ChunkReader entry;

  /** For reverse iteration, the offsets of the current chunk's remaining entries. */
  private int[] positions = new int[0];

  private int remaining;

  StreamCursor(
      TreeMap<StreamId, StreamChunk> chunks, StreamId start, StreamId end, boolean reverse) {
    this.chunks = chunks;
    this.start = start;
    this.end = end;
    this.reverse = reverse;
    Map.Entry<StreamId, StreamChunk> floor = chunks.floorEntry(reverse ? end : start);
    enter(floor == null && !reverse ? chunks.firstEntry() : floor);
  }

  /** Advances to the next entry. Returns false at the end. */
  boolean next() {
    while (chunk != null) {
      StreamId base = chunk.base();
      if (reverse ? stepBack() : step()) {
        return true;
      }
      if (chunk == null || (reverse && !base.isAfter(start))) {
        chunk = null;
      } else {
        enter(reverse ? chunks.lowerEntry(base) : chunks.higherEntry(base));
      }
    }
    return false;
  }

  /** Returns the current entry. */
  ChunkReader entry() {
    return Objects.requireNonNull(entry, "the cursor has no current entry");
  }

  private boolean step() {
    ChunkReader reader = entry();
    while (reader.next()) {
      if (reader.isAfter(end)) {
        chunk = null;
        return false;
      }
      if (!reader.isBefore(start)) {
        return true;
      }
    }
    return false;
  }

  private boolean stepBack() {
    if (remaining == 0) {
      return false;
    }
    entry().moveTo(positions[--remaining]);
    return true;
  }

  private void enter(Map.@Nullable Entry<StreamId, StreamChunk> next) {
    if (next == null) {
      chunk = null;
      return;
    }
    chunk = next.getValue();
    ChunkReader reader = new ChunkReader(chunk);
    entry = reader;
    if (reverse) {
      positions = positions.length < chunk.live() ? new int[chunk.live()] : positions;
      while (reader.next() && !reader.isAfter(end)) {
        if (!reader.isBefore(start)) {
          positions[remaining++] = reader.position();
        }
      }
    }
  }
}
