package dev.trimaran.events.node.scavenge;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Reservation;
import dev.trimaran.events.core.codec.ScavengedCommand;
import dev.trimaran.events.core.index.EventLocations;
import dev.trimaran.events.core.stream.ScavengedEvents;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.LogReader;
import dev.trimaran.raft.node.LogRewriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Removes the data of deleted and expired events from the entries of one log segment. The entries
 * must be passed in log order. Whether an event is removed depends on its revision, which this
 * class looks up in the index. Entries without events are left unchanged.
 */
final class SegmentCleaner implements UnaryOperator<Entry>, AutoCloseable {

  private static final int LOCATIONS_PER_LOOKUP = 4096;

  /** Enough for a command of 100,000 events whose data has been removed. */
  private static final int MAX_UNRESERVED_BYTES = 4 << 20;

  private final IndexView view;
  private final Heads heads;
  private final ScavengeThrottle throttle;
  private final MemoryPool pool;

  /** The current entry and its rewritten copy. */
  private final Reservation memory;

  private long position;
  private @Nullable EventLocations cached;
  private boolean changed;

  /** The selection of the latest stream, because consecutive events often share their stream. */
  private @Nullable ScavengedEvents selection;

  private String selectedStream = "";

  /**
   * Creates a cleaner for one segment.
   *
   * @param firstEntry the index of the segment's first entry
   */
  SegmentCleaner(
      IndexView view, Heads heads, ScavengeThrottle throttle, long firstEntry, MemoryPool pool)
      throws IOException {
    this.pool = pool;
    this.memory = pool.newReservation();
    this.view = view;
    this.heads = heads;
    this.throttle = throttle;
    this.position = firstOf(firstEntry);
  }

  /** Returns the position of the first event at or after a log entry. */
  private long firstOf(long entry) throws IOException {
    long low = 0;
    long high = view.next();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (locations(middle, 1).entry(middle) < entry) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    cached = null;
    return low;
  }

  private EventLocations locations(long at, int max) throws IOException {
    EventLocations current = cached;
    if (current == null || at < current.first() || at >= current.end()) {
      current = view.segmentAt(at).locations(at, max);
      cached = current;
    }
    return current;
  }

  /** Returns whether any event was removed. */
  boolean changed() {
    return changed;
  }

  @Override
  public Entry apply(Entry entry) {
    memory.set(HeapSizes.ofArray(entry.data().length));
    throttle.acquire(entry.data().length);
    try {
      while (position < view.next()
          && locations(position, LOCATIONS_PER_LOOKUP).entry(position) < entry.index()) {
        position++;
      }
      long first = position;
      if (first == view.next()
          || locations(first, LOCATIONS_PER_LOOKUP).entry(first) != entry.index()) {
        return entry;
      }
      byte[] rewritten =
          ScavengedCommand.of(
              LogReader.command(entry),
              (number, stream, created) ->
                  scavenged(stream).contains(revision(first + number, entry), created),
              size -> allocate(entry, size));
      changed |= rewritten != null;
      return rewritten == null
          ? entry
          : new Entry(entry.index(), entry.term(), entry.kind(), rewritten);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (DecodeException e) {
      throw new UncheckedIOException(
          new IOException(
              "entry " + entry.index() + " is not a valid command: " + e.getMessage(), e));
    }
  }

  private ScavengedEvents scavenged(String stream) {
    if (selection == null || !stream.equals(selectedStream)) {
      try {
        selection = heads.scavenged(stream);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      selectedStream = stream;
    }
    return selection;
  }

  /** Returns an array with the header of an entry, and room for a command after it. */
  private byte[] allocate(Entry entry, int commandBytes) {
    byte[] header = LogRewriter.withCommand(entry, new byte[0]).data();
    long bytes = HeapSizes.ofArray(header.length + commandBytes);
    if (bytes <= MAX_UNRESERVED_BYTES) {
      memory.add(bytes);
    } else if (!memory.tryReserveEssential(bytes)) {
      throw new UncheckedIOException(
          new IOException(
              "rewriting entry "
                  + entry.index()
                  + " needs "
                  + bytes
                  + " bytes, but "
                  + pool.describeLimit()));
    }
    return Arrays.copyOf(header, header.length + commandBytes);
  }

  @Override
  public void close() {
    memory.close();
  }

  private long revision(long at, Entry entry) {
    try {
      EventLocations locations = locations(at, LOCATIONS_PER_LOOKUP);
      if (locations.entry(at) != entry.index()) {
        throw new IOException("the index has fewer events than entry " + entry.index());
      }
      return locations.revision(at);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
