package dev.trimaran.events.node.read;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.CommandEvents;
import dev.trimaran.events.core.codec.StoredEvent;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Extracts events from log entries. An instance serves a single read. */
final class EntryEvents {

  private static final String REMEDY =
      "Stop the node, remove events/index from its data directory, and start it again; the node"
          + " then rebuilds the index";

  private final EventIndex index;
  private final EntryCursor entries;
  private final DecodedChunks chunks;

  EntryEvents(EventIndex index, EntryCursor entries, DecodedChunks chunks) {
    this.index = index;
    this.entries = entries;
    this.chunks = chunks;
  }

  /**
   * Reads consecutive events from a log entry.
   *
   * @param last a read-ahead hint: the last entry that the caller is likely to need
   * @param first the number of the first event within the entry
   */
  List<StoredEvent> read(long entry, long last, int first, int count) throws IOException {
    if (first < DecodedChunks.CHUNK_EVENTS) {
      return requireCount(entry, decode(entry, last, first, count), count);
    }
    List<StoredEvent> events = new ArrayList<>(count);
    while (events.size() < count) {
      int at = first + events.size();
      List<StoredEvent> chunk = chunk(entry, last, at / DecodedChunks.CHUNK_EVENTS);
      int from = at % DecodedChunks.CHUNK_EVENTS;
      int to = Math.min(chunk.size(), from + count - events.size());
      if (to <= from) {
        break;
      }
      events.addAll(chunk.subList(from, to));
    }
    return requireCount(entry, events, count);
  }

  private List<StoredEvent> chunk(long entry, long last, int number) throws IOException {
    long rewrites = index.rewrites();
    List<StoredEvent> cached = chunks.get(entry, number, rewrites);
    if (cached != null) {
      return cached;
    }
    int first = number * DecodedChunks.CHUNK_EVENTS;
    List<StoredEvent> decoded = decode(entry, last, first, DecodedChunks.CHUNK_EVENTS);
    chunks.put(entry, number, decoded, rewrites);
    return decoded;
  }

  private List<StoredEvent> decode(long entry, long last, int first, int count) throws IOException {
    ByteBuffer command = entries.command(entry, last);
    try {
      return CommandEvents.read(command, first, count);
    } catch (DecodeException e) {
      throw new DamagedFileException(
          "events/index",
          0,
          "entry " + entry + " does not match the index: " + e.getMessage(),
          REMEDY);
    }
  }

  private static List<StoredEvent> requireCount(long entry, List<StoredEvent> events, int count)
      throws IOException {
    if (events.size() != count) {
      throw new DamagedFileException(
          "events/index", 0, "entry " + entry + " has fewer events than the index expects", REMEDY);
    }
    return events;
  }
}
