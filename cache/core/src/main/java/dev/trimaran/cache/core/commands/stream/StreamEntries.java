package dev.trimaran.cache.core.commands.stream;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a stream. Consecutive entries are packed into chunks, and the chunks are kept in a
 * tree. Lookup by ID takes O(log n) time.
 */
final class StreamEntries {

  /**
   * The maximum size of one entry in bytes. A chunk is also limited to this size, even if {@code
   * stream-node-max-bytes} is higher or unlimited.
   */
  static final long MAX_BYTES = 1 << 30;

  private final TreeMap<StreamId, StreamChunk> chunks = new TreeMap<>();
  private final Footprint footprint;
  private long length;

  /** The cached result of {@link #firstId}. Cleared when an entry is removed. */
  private @Nullable StreamId firstId;

  /** The cached result of {@link #tail()}. Cleared when a chunk is added or removed. */
  private @Nullable StreamChunk tail;

  StreamEntries(Footprint footprint) {
    this.footprint = footprint;
  }

  long length() {
    return length;
  }

  /** Returns the chunks in ID order. */
  Collection<StreamChunk> chunks() {
    return chunks.values();
  }

  /** Returns the ID of the first entry, or {@link StreamId#MIN} if the stream is empty. */
  StreamId firstId() {
    if (length == 0) {
      return StreamId.MIN;
    }
    if (firstId == null) {
      firstId = edge(false);
    }
    return firstId;
  }

  /** Returns the ID of the last entry, or {@link StreamId#MIN} if the stream is empty. */
  StreamId lastEntryId() {
    return length == 0 ? StreamId.MIN : edge(true);
  }

  private StreamId edge(boolean last) {
    StreamCursor cursor = range(StreamId.MIN, StreamId.MAX, last);
    Checks.that(cursor.next(), "a stream with a nonzero length must have an entry");
    return cursor.entry().id();
  }

  /** Returns a cursor over an inclusive range of IDs. */
  StreamCursor range(StreamId start, StreamId end, boolean reverse) {
    return new StreamCursor(chunks, start, end, reverse);
  }

  /**
   * Returns a reader positioned at the entry with the given ID, or null if there is no such entry.
   */
  @Nullable ChunkReader find(StreamId id) {
    Map.Entry<StreamId, StreamChunk> floor = chunks.floorEntry(id);
    if (floor == null) {
      return null;
    }
    ChunkReader entry = new ChunkReader(floor.getValue());
    while (entry.next()) {
      if (!entry.isBefore(id)) {
        return entry.isAfter(id) ? null : entry;
      }
    }
    return null;
  }

  /**
   * Returns the total size in bytes of an entry's field names and values, which are the arguments
   * from index {@code first} onward.
   */
  static long bytesOf(Arguments fields, int first) {
    long bytes = 0;
    for (int i = first; i < fields.count(); i++) {
      bytes += fields.length(i);
    }
    return bytes;
  }

  /** Appends an entry, whose ID must be higher than all existing IDs. */
  void append(StreamId id, Arguments fields, int first, ValueLimits limits) {
    StreamChunk tail = tail();
    while (tail != null && !id.isAfter(tail.base())) {
      // XSETID has lowered the stream's last ID to a value below this chunk's IDs, which is
      // possible only if all of the chunk's entries are deleted.
      remove(tail);
      tail = tail();
    }
    if (tail == null || isFull(tail, bytesOf(fields, first), limits)) {
      if (tail != null) {
        footprint.add(-tail.bytes());
        tail.seal();
        footprint.add(tail.bytes());
      }
      tail = StreamChunk.startingWith(id, fields, first);
      add(tail);
    }
    footprint.add(-tail.bytes());
    tail.append(id, fields, first);
    footprint.add(tail.bytes());
    length++;
  }

  private @Nullable StreamChunk tail() {
    if (tail == null && !chunks.isEmpty()) {
      tail = chunks.lastEntry().getValue();
    }
    return tail;
  }

  /** Returns the memory that growing or sealing the last chunk may need. */
  long reallocationBytes() {
    StreamChunk tail = tail();
    return tail == null ? 0 : tail.bytes() / 2 * 3;
  }

  private static boolean isFull(StreamChunk chunk, long moreBytes, ValueLimits limits) {
    long bytes = limits.streamChunkBytes();
    long entries = limits.streamChunkEntries();
    return chunk.listpackBytes() + moreBytes >= (bytes > 0 ? Math.min(bytes, MAX_BYTES) : MAX_BYTES)
        || (entries > 0 && chunk.entryCount() >= entries);
  }

  /**
   * Returns whether a deserialized chunk comes after all existing entries, so that it may be passed
   * to {@link #add}.
   */
  boolean canAppend(StreamChunk chunk) {
    StreamChunk tail = tail();
    if (tail == null) {
      return true;
    }
    ChunkReader entry = new ChunkReader(tail);
    while (entry.next()) {
      if (!entry.isBefore(chunk.base())) {
        return false;
      }
    }
    return chunk.base().isAfter(tail.base());
  }

  void add(StreamChunk chunk) {
    chunks.put(chunk.base(), chunk);
    tail = null;
    footprint.add(chunk.bytes());
    length += chunk.live();
  }

  private void remove(StreamChunk chunk) {
    chunks.remove(chunk.base());
    tail = null;
    footprint.add(-chunk.bytes());
    length -= chunk.live();
    firstId = null;
  }

  /** Deletes an entry. Returns whether it existed. */
  boolean delete(StreamId id) {
    ChunkReader entry = find(id);
    if (entry == null) {
      return false;
    }
    StreamChunk chunk = chunks.floorEntry(id).getValue();
    if (chunk.live() == 1) {
      remove(chunk);
    } else {
      chunk.delete(entry);
      length--;
      firstId = null;
    }
    return true;
  }

  /**
   * Removes entries from the start of the stream. A chunk may contain only entries that are already
   * marked as deleted. As in Redis, trimming by ID removes such a chunk only if its last entry is
   * below the minimum ID to keep.
   *
   * @return whether any entry or chunk was removed
   */
  boolean trim(Trim trim) {
    long before = length;
    int chunksBefore = chunks.size();
    while (!chunks.isEmpty()) {
      StreamChunk chunk = chunks.firstEntry().getValue();
      if (trim.limit() > 0 && before - length + chunk.live() > trim.limit()) {
        break;
      }
      if (trim.shouldRemove(chunk, length)) {
        remove(chunk);
      } else if (trim.approximate() || !trimFirstChunk(chunk, trim)) {
        break;
      }
    }
    return length < before || chunks.size() < chunksBefore;
  }

  /**
   * Trims individual entries from the first chunk. If the chunk becomes empty and trimming must
   * continue in the next chunk, removes the empty chunk and returns true. Otherwise returns false.
   */
  private boolean trimFirstChunk(StreamChunk chunk, Trim trim) {
    ChunkReader entry = new ChunkReader(chunk);
    while (entry.next() && trim.shouldRemove(entry, length)) {
      chunk.deleteFirst(entry);
      length--;
      firstId = null;
    }
    StreamId next = chunk.live() == 0 ? chunks.higherKey(chunk.base()) : null;
    if (next == null || chunk.lastId().compareTo(next) < 0) {
      return false;
    }
    // This chunk has deleted entries whose IDs are as high as IDs in the next chunk, because XSETID
    // lowered the stream's last ID. The next chunk may therefore still contain entries to trim.
    remove(chunk);
    return true;
  }
}
