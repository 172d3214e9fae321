package dev.trimaran.events.node.read;

import dev.trimaran.events.core.codec.StoredEvent;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the decoded events of large commands, in chunks of 1,024 events. A command can contain
 * 100,000 events, and decoding one of them requires skipping all the events before it. Without the
 * cache, a client that reads a few events at a time would repeat that work on every read.
 */
final class DecodedChunks {

  /** The number of events per chunk. */
  static final int CHUNK_EVENTS = 1024;

  private static final long MAX_BYTES = 16L << 20;

  /** The memory used by an event apart from its data and metadata, in bytes. */
  private static final int EVENT_OVERHEAD_BYTES = 200;

  private record Key(long entry, int chunk) {}

  private record Chunk(List<StoredEvent> events, long bytes) {}

  private final LinkedHashMap<Key, Chunk> chunks = new LinkedHashMap<>(16, 0.75f, true);
  private long bytes;
  private long rewrites;

  /**
   * Returns a cached chunk, or null if the chunk is not cached.
   *
   * @param newRewrites the number of times that the log has been rewritten to remove deleted
   *     events; the cache is cleared when this number changes
   */
  synchronized @Nullable List<StoredEvent> get(long entry, int chunk, long newRewrites) {
    if (rewrites != newRewrites) {
      rewrites = newRewrites;
      chunks.clear();
      bytes = 0;
    }
    Chunk found = chunks.get(new Key(entry, chunk));
    return found == null ? null : found.events;
  }

  synchronized void put(long entry, int chunk, List<StoredEvent> events, long newRewrites) {
    long size = 0;
    for (StoredEvent item : events) {
      size += EVENT_OVERHEAD_BYTES + item.event().data().length + item.event().metadata().length;
    }
    if (size > MAX_BYTES || rewrites != newRewrites) {
      return;
    }
    Chunk previous = chunks.put(new Key(entry, chunk), new Chunk(events, size));
    bytes += size - (previous == null ? 0 : previous.bytes);
    Iterator<Chunk> oldest = chunks.values().iterator();
    while (bytes > MAX_BYTES) {
      bytes -= oldest.next().bytes;
      oldest.remove();
    }
  }
}
