package dev.trimaran.events.node.read;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.events.core.codec.CommandCodec;
import dev.trimaran.events.core.codec.EventCursor;
import dev.trimaran.events.core.codec.StoredEvent;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.node.memory.LruCache;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.wal.LargeCommand;
import dev.trimaran.raft.node.wal.PartialLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Extracts the events of a single read from the log. A command comes from the cache of recent
 * commands if possible. Otherwise, small entries are read from disk together with those after them,
 * and of a large entry only the necessary blocks are read.
 */
final class EntryEvents implements AutoCloseable {

  private static final String REMEDY =
      "Stop the node, remove events/index from its data directory, and start it again; the node"
          + " then rebuilds the index";

  private static final int MAX_ENTRIES = 1024;
  private static final int MIN_READ_BYTES = 16 << 10;
  private static final int MAX_READ_BYTES = 128 << 10;
  private static final int ENTRY_OVERHEAD_BYTES = 64;
  private static final int MIN_SHARED_SCAN_BYTES = 2 << 20;

  /** Interrupting any reader closes the file channel that all readers share. */
  private static final int MAX_ATTEMPTS = 5;

  /** The placeholder for an event that the selector rejects. */
  static final StoredEvent REJECTED =
      new StoredEvent("", 0, CommandCodec.tombstoneEvent(new EventId(1, 1)), true);

  /**
   * What all reads of a reader share.
   *
   * @param scanLock lets the concurrent readers of a very large entry share one pass over it
   * @param logReads limits the reads that hold an uncounted buffer while they wait for the disk
   * @param maxArrayBytes the length after which an event's data and metadata are cut off
   */
  record Sources(
      EventIndex index,
      LogReader log,
      LruCache<CommandMap.Key, CommandMap> maps,
      Object scanLock,
      Semaphore logReads,
      int maxArrayBytes) {}

  private final Sources sources;
  private final PageBudget budget;
  private final EventSelector selector;
  private List<Entry> entries = List.of();
  private long entriesBytes;

  // The entry that is being read.
  private long current;
  private @Nullable EventCursor<IOException> cursor;
  private @Nullable LargeCommand large;
  private @Nullable CommandMap map;

  EntryEvents(Sources sources, PageBudget budget, EventSelector selector) {
    this.sources = sources;
    this.budget = budget;
    this.selector = selector;
  }

  /**
   * Reads an event, or returns null if it does not fit into the page. A rejected event also takes
   * room in the page, which bounds the duration of a read.
   *
   * @param last a read-ahead hint: the last entry that the caller is likely to need
   * @param number the number of the event within the entry
   */
  @Nullable StoredEvent read(long entry, long last, int number, long position) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return decode(seek(entry, last, number), position);
      } catch (DecodeException e) {
        throw mismatch(entry, "does not match the index: " + e.getMessage());
      } catch (ClosedChannelException e) {
        closeEntry();
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private @Nullable StoredEvent decode(EventCursor<IOException> event, long position)
      throws IOException, DecodeException {
    int data = Math.min(event.dataBytes(), sources.maxArrayBytes);
    int metadata = Math.min(event.metadataBytes(), sources.maxArrayBytes);
    long overhead = event.overheadBytes();
    if (!budget.fits((long) data + metadata, overhead)) {
      return null;
    }
    if (selector != EventSelector.ALL && !event.isSelected(selector, position)) {
      ReadMeter.reserve(overhead); // The selector and later events may keep its names.
      budget.take((long) data + metadata, overhead);
      return REJECTED;
    }
    ReadMeter.reserve(overhead + HeapSizes.ofArray(data) + HeapSizes.ofArray(metadata));
    StoredEvent stored = event.read(sources.maxArrayBytes);
    budget.take((long) data + metadata, overhead);
    return stored;
  }

  private EventCursor<IOException> seek(long entry, long last, int number)
      throws IOException, DecodeException {
    EventCursor<IOException> events = cursor;
    if (events == null || entry != current || number < events.nextNumber()) {
      closeEntry();
      events = open(entry, last, number);
      cursor = events;
      current = entry;
    }
    if (map != null && number > events.nextNumber()) {
      map.approach(events, number);
    }
    while (events.nextNumber() <= number) {
      if (!events.next()) {
        throw mismatch(entry, "has fewer events than the index expects");
      }
    }
    return events;
  }

  private EventCursor<IOException> open(long entry, long last, int number)
      throws IOException, DecodeException {
    ByteBuffer recent = sources.index.recent(entry);
    if (recent != null) {
      if (number >= CommandMap.MARK_EVENTS) {
        var key = new CommandMap.Key(entry, 0);
        map = sources.maps.get(key);
        if (map == null) {
          map = cache(key, CommandMap.of(EventCursor.<IOException>over(recent), new int[0]));
        }
      }
      return EventCursor.<IOException>over(recent);
    }
    if (entries.isEmpty()
        || entry < entries.getFirst().index()
        || entry > entries.getLast().index()) {
      readAhead(entry, last);
    }
    if (entries.isEmpty() && sources.log instanceof PartialLog partial) {
      return openLarge(partial, entry);
    }
    return EventCursor.<IOException>over(
        LogReader.command(entries.get((int) (entry - entries.getFirst().index()))));
  }

  /** The entries are small, so they are counted once their size is known. */
  private void readAhead(long entry, long last) throws IOException {
    dropEntries();
    int count = Math.clamp(last - entry + 1, 1, MAX_ENTRIES);
    int maxBytes = Math.clamp(budget.payloadBytes(), MIN_READ_BYTES, MAX_READ_BYTES);
    if (!sources.logReads.tryAcquire()) {
      MemoryOnly.beforeDiskRead();
      sources.logReads.acquireUninterruptibly();
    }
    try {
      entries =
          sources.log instanceof PartialLog partial
              ? partial.readSmall(entry, count, maxBytes)
              : sources.log.read(entry, count, maxBytes);
    } finally {
      sources.logReads.release();
    }
    long bytes = 0;
    for (Entry each : entries) {
      bytes += ENTRY_OVERHEAD_BYTES + each.data().length;
    }
    ReadMeter.reserve(bytes);
    entriesBytes = bytes;
  }

  private EventCursor<IOException> openLarge(PartialLog log, long entry)
      throws IOException, DecodeException {
    MemoryOnly.beforeDiskRead();
    ReadMeter.reserve(LargeCommand.HEAP_BYTES);
    LargeCommand command = log.open(entry);
    large = command;
    var key = new CommandMap.Key(entry, command.version());
    CommandMap known = sources.maps.get(key);
    CommandMap found = known == null ? scanInTurn(key, command) : known;
    map = found;
    return cursor(command, found.checksums());
  }

  private static EventCursor<IOException> cursor(LargeCommand command, int[] checksums)
      throws IOException, DecodeException {
    return new EventCursor<IOException>(offset -> command.from(offset, checksums), command.size());
  }

  private CommandMap scanInTurn(CommandMap.Key key, LargeCommand command)
      throws IOException, DecodeException {
    if (command.size() < MIN_SHARED_SCAN_BYTES) {
      return scan(key, command);
    }
    synchronized (sources.scanLock) {
      CommandMap known = sources.maps.get(key);
      return known == null ? scan(key, command) : known;
    }
  }

  private CommandMap scan(CommandMap.Key key, LargeCommand command)
      throws IOException, DecodeException {
    int[] checksums = command.verify();
    return cache(key, CommandMap.of(cursor(command, checksums), checksums));
  }

  private CommandMap cache(CommandMap.Key key, CommandMap created) {
    sources.maps.put(key, created, created.heapBytes());
    return created;
  }

  private static DamagedFileException mismatch(long entry, String problem) {
    return new DamagedFileException("events/index", 0, "entry " + entry + " " + problem, REMEDY);
  }

  private void closeEntry() {
    if (large != null) {
      large.close();
      ReadMeter.release(LargeCommand.HEAP_BYTES);
    }
    large = null;
    cursor = null;
    map = null;
  }

  private void dropEntries() {
    ReadMeter.release(entriesBytes);
    entries = List.of();
    entriesBytes = 0;
  }

  @Override
  public void close() {
    closeEntry();
    dropEntries();
  }
}
