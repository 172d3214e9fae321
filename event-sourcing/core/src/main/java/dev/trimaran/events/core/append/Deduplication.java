package dev.trimaran.events.core.append;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import dev.trimaran.base.codec.Encoder;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.stream.StreamKey;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/**
 * Remembers the id, revision and position of the most recent events in order to detect retried
 * appends. The events are kept in a hash table that holds {@code capacity} events at about 60 bytes
 * each. An id is compared only with ids in the same stream. If a stream contains the same id twice,
 * a lookup returns the earlier event.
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
  private static final int PREVIOUS = 3; // number of the previous event in the same bucket
  private static final int REVISION = 4;
  private static final int POSITION = 5;
  private static final int ROW_LENGTH = 6;

  private final int capacity;

  /** Grows until it has {@code capacity} rows, so that an unused store needs little memory. */
  private long[] rows = {};

  /** For each bucket, the number of its latest event, or {@link #NONE}. */
  private long[] buckets = {NONE};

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
  }

  /** Doubles the table, whose rows have not wrapped around yet, and rebuilds the buckets. */
  private void grow() {
    int size = (int) Math.min(capacity, Math.max(1, 2 * count));
    rows = Arrays.copyOf(rows, Math.multiplyExact(size, ROW_LENGTH));
    buckets = new long[Integer.highestOneBit(size) * 2];
    Arrays.fill(buckets, NONE);
    for (int number = 0; number < count; number++) {
      int row = row(number);
      int bucket = bucket(rows[row + STREAM], new EventId(rows[row + ID_HIGH], rows[row + ID_LOW]));
      rows[row + PREVIOUS] = buckets[bucket];
      buckets[bucket] = number;
    }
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
        ? new LookupResult.Repeated(get(first, REVISION), get(last, POSITION))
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
      position = get(found, POSITION);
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
            && get(next, POSITION) == get(previous, POSITION) + 1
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
    for (long number = buckets[bucket(key.low(), id)];
        number >= oldest;
        number = get(number, PREVIOUS)) {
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
    int row = row(number);
    return rows[row + ID_HIGH] == id.high()
        && rows[row + ID_LOW] == id.low()
        && rows[row + STREAM] == key.low();
  }

  private long get(long number, int field) {
    return rows[row(number) + field];
  }

  private int row(long number) {
    return (int) (number % capacity) * ROW_LENGTH;
  }

  private int bucket(long low, EventId id) {
    // Clients choose the ids. Both halves of the id are mixed with the hash of the stream name,
    // which depends on a secret key. A client therefore cannot choose ids that all fall into one
    // bucket.
    long mixed = SeededRandomness.mix(id.high() + low) + SeededRandomness.mix(id.low() ^ low);
    return (int) (mixed >>> 33) & buckets.length - 1;
  }

  /** Adds a recorded event, and drops the oldest one when {@code capacity} is reached. */
  public void add(StreamKey key, EventId id, long revision, long position) {
    int row = row(count);
    if (row == rows.length) {
      grow();
    }
    int bucket = bucket(key.low(), id);
    rows[row + ID_HIGH] = id.high();
    rows[row + ID_LOW] = id.low();
    rows[row + STREAM] = key.low();
    rows[row + PREVIOUS] = buckets[bucket];
    rows[row + REVISION] = revision;
    rows[row + POSITION] = position;
    buckets[bucket] = count++;
  }

  /**
   * Takes a snapshot of the remembered events, oldest first. The returned supplier encodes the
   * snapshot when it is called.
   */
  public Supplier<ByteBuffer> checkpoint() {
    long oldest = oldest();
    int size = (int) (count - oldest);
    long[] snapshot = rows.clone();
    return () -> {
      var out = new Encoder(16 + size * 40);
      out.varint(size);
      for (int n = 0; n < size; n++) {
        int row = row(oldest + n);
        out.i64(snapshot[row + ID_HIGH]).i64(snapshot[row + ID_LOW]).i64(snapshot[row + STREAM]);
        out.varint(snapshot[row + REVISION]).varint(snapshot[row + POSITION]);
      }
      return out.toBuffer();
    };
  }

  /** Replaces the contents of the table with a snapshot produced by {@link #checkpoint}. */
  public void restore(ByteBuffer encoded) throws DecodeException {
    Arrays.fill(buckets, NONE);
    count = 0;
    var in = new Decoder(encoded);
    for (int remaining = in.count(26); remaining > 0; remaining--) {
      var id = new EventId(in.i64(), in.i64());
      // Only the low half of the stream key is stored. That half is enough to distinguish two
      // streams that contain the same id.
      add(new StreamKey(0, in.i64()), id, in.varint(), in.varint());
    }
    in.end();
  }
}
