package dev.trimaran.events.node.read;

import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Fetches the log entries that one read needs. An entry's command comes from the in-memory cache if
 * possible. Otherwise, the entry is read from disk, and the entries after it are read ahead.
 */
final class EntryCursor {

  private static final int MAX_ENTRIES = 4096;
  private static final int MAX_BYTES = 1 << 20;

  private final EventIndex index;
  private final LogReader log;
  private final int readBytes;
  private List<Entry> entries = List.of();

  /**
   * Creates a cursor.
   *
   * @param maxBytes the maximum total size of the events that the read will return
   */
  EntryCursor(EventIndex index, LogReader log, int maxBytes) {
    this.index = index;
    this.log = log;
    this.readBytes = Math.clamp(maxBytes, 16 << 10, MAX_BYTES);
  }

  /**
   * Returns the command in a log entry.
   *
   * @param last a read-ahead hint: the last entry that the caller is likely to need
   */
  ByteBuffer command(long entry, long last) throws IOException {
    ByteBuffer recent = index.recent(entry);
    if (recent != null) {
      return recent;
    }
    boolean buffered =
        !entries.isEmpty()
            && entry >= entries.getFirst().index()
            && entry <= entries.getLast().index();
    if (!buffered) {
      int readAhead = (int) Math.min(MAX_ENTRIES, Math.max(0, last - entry) + 1);
      entries = log.read(entry, readAhead, readBytes);
    }
    return LogReader.command(entries.get((int) (entry - entries.getFirst().index())));
  }
}
