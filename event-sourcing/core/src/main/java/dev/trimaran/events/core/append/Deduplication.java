package dev.trimaran.events.core.append;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.stream.StreamKey;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;

/**
 * Remembers the id, revision and position of the most recent events in order to detect retried
 * appends. The events are kept in a hash table that holds {@code capacity} events at 44 bytes each.
 * An id is compared only with ids in the same stream. If a stream contains the same id twice, a
 * lookup returns the earlier event.
 */
public final class Deduplication {

  /** The result of a lookup: whether the events to be appended to a stream are already recorded. */
  public sealed interface LookupResult {

    /** None of the events is among the remembered events. */
    record New() implements LookupResult {}

    /**
     * All of the events were recorded, consecutively and in the same order.
     *
     * @param first the revision of the first event
     * @param position the position of the last event
     */
    record Repeated(long first, long position) implements LookupResult {}

    /** Only some of the events were recorded, or they were recorded in a different order. */
    record Overlapping() implements LookupResult {}
  }

  /**
   * The event number that means "no event". This class numbers events from 0, in the order in which
   * they are passed to {@link #add}.
   */
  private static final long NONE = -1;

  /** Wildcard that matches any revision. */
  private static final long ANY_REVISION = -1;

  // Each event occupies one row of the table, with the following columns. The columns that a search
  // reads come first, so that they usually share a cache line.
  private static final int ID_HIGH = 0;
  private static final int ID_LOW = 1;
  private static final int STREAM = 2;

  /**
   * The high half is the distance to the previous event in the same bucket, or 0 if there is none.
   * The low half is the low half of the position, which {@link #lastPosition} completes.
   */
  private static final int LINK = 3;

  private static final int REVISION = 4;
  private static final int ROW_LENGTH = 5;
  private static final int PAGE_ROWS = 256;

  private final int capacity;

  /** Grows until it has {@code capacity} rows, so that an unused store needs little memory. */
  private final long[][] pages;

  /** The pages that a checkpoint has captured. They are copied before they are modified. */
  private final BitSet shared = new BitSet();

  /**
   * For each bucket, the low half of the number of its latest event. An unused or outdated bucket
   * may lead to the events of another bucket, which is harmless because none of them matches.
   */
  private int[] buckets = new int[1];

  private long lastPosition;

  /**
   * The total number of events added. Events numbered {@code count - capacity} or higher are still
   * in the table.
   */
  private long count;

  /**
   * Creates an empty table.
   *
   * @param capacity the number of recent events to remember
   */
  public Deduplication(int capacity) {
    this.capacity = capacity;
    this.pages = new long[Math.ceilDiv(capacity, PAGE_ROWS)][];
  }

  public long heapBytes() {
    return rowBytes(count) + (long) buckets.length * Integer.BYTES;
  }

  /** Returns the memory of the rows that a number of events occupy. */
  public long rowBytes(long events) {
    return Math.min(events, capacity) * ROW_LENGTH * Long.BYTES;
  }

  /** Doubles and rebuilds the buckets. The rows have not wrapped around yet. */
  private void grow() {
    buckets = new int[(int) Math.min(capacity, 2 * count)];
    for (int number = 0; number < count; number++) {
      link(number, position(number));
    }
  }

  /** Makes an event the latest in its bucket. */
  private void link(long number, long position) {
    long[] page = writablePage(number);
    int row = row(number);
    int bucket = bucket(page[row + STREAM], new EventId(page[row + ID_HIGH], page[row + ID_LOW]));
    long distance = (int) number - buckets[bucket];
    page[row + LINK] = distance << 32 | Integer.toUnsignedLong((int) position);
    buckets[bucket] = (int) number;
  }

  /** Checks whether the given events are already recorded anywhere in the stream. */
  public LookupResult find(StreamKey key, List<ProposedEvent> events) {
    long first = number(key, events.getFirst().id());
    int knownCount = first == NONE ? 0 : 1;
    boolean inOrder = first != NONE;
    long last = first;
    for (int i = 1; i < events.size(); i++) {
      long number = number(key, events.get(i).id());
      knownCount += number == NONE ? 0 : 1;
      last = successor(last, number, key, events.get(i).id());
      inOrder &= last != NONE;
    }
    if (knownCount == 0) {
      return new LookupResult.New();
    }
    return inOrder
        ? new LookupResult.Repeated(get(first, REVISION), position(last))
        : new LookupResult.Overlapping();
  }

  /**
   * Checks whether the given events are already recorded, starting at a specific revision. Use this
   * method when an earlier attempt at the append could have recorded the events only at that
   * revision.
   *
   * @param first the revision that the first event would have
   */
  public LookupResult find(StreamKey key, List<ProposedEvent> events, long first) {
    long revision = first;
    long position = -1;
    for (ProposedEvent event : events) {
      long found = number(key, event.id(), revision++);
      if (found == NONE) {
        return new LookupResult.New();
      }
      position = position(found);
    }
    return new LookupResult.Repeated(first, position);
  }

  /**
   * Returns the number of the event that has this id and directly follows event number {@code
   * previous} in its stream. Returns {@link #NONE} if there is no such event.
   */
  private long successor(long previous, long found, StreamKey key, EventId id) {
    if (previous == NONE) {
      return NONE;
    }
    if (found != NONE && get(found, REVISION) == get(previous, REVISION) + 1) {
      return found;
    }
    // If an append contains the same id twice, the lookup by id finds only the first occurrence.
    // Therefore also check the next event in the table.
    long next = previous + 1;
    boolean follows =
        next < count
            && position(next) == position(previous) + 1
            && get(next, REVISION) == get(previous, REVISION) + 1
            && matches(next, key, id);
    return follows ? next : NONE;
  }

  private long number(StreamKey key, EventId id) {
    return number(key, id, ANY_REVISION);
  }

  /** Returns the number of the earliest event with this id and revision, or {@link #NONE}. */
  private long number(StreamKey key, EventId id, long revision) {
    long found = NONE;
    long oldest = oldest();
    for (long number = complete(buckets[bucket(key.low(), id)], count - 1);
        number >= oldest;
        number = previous(number)) {
      if (matches(number, key, id)
          && (revision == ANY_REVISION || get(number, REVISION) == revision)) {
        found = number;
      }
    }
    return found;
  }

  private long oldest() {
    return Math.max(0, count - capacity);
  }

  private boolean matches(long number, StreamKey key, EventId id) {
    long[] page = pages[page(number)];
    int row = row(number);
    return page[row + ID_HIGH] == id.high()
        && page[row + ID_LOW] == id.low()
        && page[row + STREAM] == key.low();
  }

  private long previous(long number) {
    long distance = get(number, LINK) >>> 32;
    return distance == 0 ? NONE : number - distance;
  }

  private long position(long number) {
    return complete((int) get(number, LINK), lastPosition);
  }

  /** Returns the greatest number up to {@code max} that has the given low half. */
  private static long complete(int lowHalf, long max) {
    return max - Integer.toUnsignedLong((int) max - lowHalf);
  }

  private long get(long number, int field) {
    return pages[page(number)][row(number) + field];
  }

  private int page(long number) {
    return (int) (number % capacity) / PAGE_ROWS;
  }

  private int row(long number) {
    return (int) (number % capacity) % PAGE_ROWS * ROW_LENGTH;
  }

  private long[] writablePage(long number) {
    int page = page(number);
    if (pages[page] == null) {
      pages[page] = new long[PAGE_ROWS * ROW_LENGTH];
    } else if (shared.get(page)) {
      pages[page] = pages[page].clone();
      shared.clear(page);
    }
    return pages[page];
  }

  private int bucket(long low, EventId id) {
    // Clients choose the ids. Both halves of the id are mixed with the hash of the stream name,
    // which depends on a secret key. A client therefore cannot choose ids that all fall into one
    // bucket.
    long mixed = SeededRandomness.mix(id.high() + low) + SeededRandomness.mix(id.low() ^ low);
    return (int) ((mixed >>> 32) * buckets.length >>> 32);
  }

  /** Adds a recorded event, and drops the oldest one when {@code capacity} is reached. */
  public void add(StreamKey key, EventId id, long revision, long position) {
    if (count == buckets.length && count < capacity) {
      grow();
    }
    long[] page = writablePage(count);
    int row = row(count);
    page[row + ID_HIGH] = id.high();
    page[row + ID_LOW] = id.low();
    page[row + STREAM] = key.low();
    page[row + REVISION] = revision;
    link(count, position);
    lastPosition = position;
    count++;
  }

  /** Takes a snapshot of the remembered events, oldest first. */
  public CheckpointPiece checkpoint() {
    var frozen = new Deduplication(capacity);
    System.arraycopy(pages, 0, frozen.pages, 0, pages.length);
    frozen.count = count;
    frozen.lastPosition = lastPosition;
    shared.set(0, pages.length);
    int size = (int) (count - oldest());
    return CheckpointPiece.ofVarint(size)
        .then(new CheckpointPiece(Math.ceilDiv(size, PAGE_ROWS), frozen::encode));
  }

  private ByteBuffer encode(int part) {
    long first = oldest() + (long) part * PAGE_ROWS;
    var out = new Encoder(PAGE_ROWS * 36);
    for (long number = first; number < Math.min(count, first + PAGE_ROWS); number++) {
      long[] page = pages[page(number)];
      int row = row(number);
      out.i64(page[row + ID_HIGH]).i64(page[row + ID_LOW]).i64(page[row + STREAM]);
      out.varint(page[row + REVISION]).varint(complete((int) page[row + LINK], lastPosition));
    }
    return out.toBuffer();
  }

  /** Replaces the contents of the table with a snapshot produced by {@link #checkpoint}. */
  public void restore(Decoder in) throws DecodeException {
    buckets = new int[1];
    count = 0;
    for (int remaining = in.count(26); remaining > 0; remaining--) {
      var id = new EventId(in.i64(), in.i64());
      // Only the low half of the stream key is stored. That half is enough to distinguish two
      // streams that contain the same id.
      add(new StreamKey(0, in.i64()), id, in.varint(), in.varint());
    }
  }
}
