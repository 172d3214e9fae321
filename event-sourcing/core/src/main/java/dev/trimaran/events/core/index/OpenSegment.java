package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The newest index segment, which stays in memory until it is full. It uses about 30 bytes per
 * event, plus 60 bytes for each distinct stream, event type, category and tag.
 */
public final class OpenSegment implements Segment<RuntimeException> {

  private final long first;
  private final int capacity;
  private long[] entries;
  private int[] numbers;
  private long[] revisions;

  /**
   * The number of events, which is also the number of elements in use in each array. Invariant:
   * {@code 0 <= size <= capacity}.
   */
  private int size;

  private long latestCreated;
  private final StreamTable streams;
  private final Map<IndexTerm, Offsets> postings = new HashMap<>();
  private final Journal journal = new Journal();

  /**
   * Creates an empty segment.
   *
   * @param first the position of the segment's first event
   * @param capacity the maximum number of events, up to {@link Segment#MAX_EVENTS}
   * @param secret a hash table seed that clients must not know; it affects only the layout in
   *     memory
   */
  public OpenSegment(long first, int capacity, long secret) {
    Checks.argument(first >= 0, "the first position must not be negative");
    Checks.argument(
        capacity > 0 && capacity <= MAX_EVENTS,
        "the segment capacity must be between 1 and 65,536 events");
    this.first = first;
    this.capacity = capacity;
    this.streams = new StreamTable(secret);
    int expected = Math.min(capacity, 1024);
    this.entries = new long[expected];
    this.numbers = new int[expected];
    this.revisions = new long[expected];
  }

  /**
   * Adds an event at position {@link #end}.
   *
   * @param created the creation time, in milliseconds since 1970
   */
  public void add(EventLocation location, long created, long streamHash, List<IndexTerm> terms) {
    Checks.that(size < capacity, "events must not be added to a full segment");
    if (size == entries.length) {
      int grown = Math.min(capacity, size * 2);
      entries = Arrays.copyOf(entries, grown);
      numbers = Arrays.copyOf(numbers, grown);
      revisions = Arrays.copyOf(revisions, grown);
    }
    if (size > 0) {
      boolean next =
          location.entry() == entries[size - 1]
              ? location.number() == numbers[size - 1] + 1
              : location.entry() > entries[size - 1] && location.number() == 0;
      Checks.that(next, "events must be indexed in log order", location.entry(), first + size);
    }
    entries[size] = location.entry();
    numbers[size] = location.number();
    revisions[size] = location.revision();
    streams.add(streamHash, location.revision(), size);
    journal.event(location, created, streamHash, terms.size());
    for (IndexTerm term : terms) {
      Offsets offsets = postings.get(term);
      if (offsets == null) {
        offsets = new Offsets(postings.size() + 1);
        postings.put(term, offsets);
        journal.newTerm(term);
      } else {
        journal.term(offsets.number());
      }
      offsets.add(size);
    }
    latestCreated = Math.max(latestCreated, created);
    size++;
  }

  /** Returns whether the segment has reached its capacity. */
  public boolean isFull() {
    return size == capacity;
  }

  /** Serializes the segment for a snapshot. {@link Journal#replay} restores the segment. */
  public byte[] journal() {
    return journal.toBytes(first, size);
  }

  @Override
  public long first() {
    return first;
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public long latestCreated() {
    return latestCreated;
  }

  @Override
  public void find(long streamHash, Candidates into) {
    streams.find(streamHash, revisions, first, into);
  }

  @Override
  public EventLocations locations(long from, int max) {
    Checks.argument(
        from >= first && from < end() && max > 0, "the position must be in this segment");
    int start = (int) (from - first);
    int end = (int) Math.min(size, (long) start + max);
    return new EventLocations(
        from,
        Arrays.copyOfRange(entries, start, end),
        Arrays.copyOfRange(numbers, start, end),
        Arrays.copyOfRange(revisions, start, end));
  }

  @Override
  public int count(IndexTerm term) {
    Offsets offsets = postings.get(term);
    return offsets == null ? 0 : offsets.size();
  }

  @Override
  public long[] positions(IndexTerm term, int skip, int max) {
    Offsets offsets = postings.get(term);
    if (offsets == null) {
      return new long[0];
    }
    int count = Math.clamp(offsets.size() - (long) skip, 0, max);
    long[] found = new long[count];
    for (int i = 0; i < count; i++) {
      found[i] = first + offsets.get(skip + i);
    }
    return found;
  }

  @Override
  public int rank(IndexTerm term, long position) {
    Offsets offsets = postings.get(term);
    return offsets == null ? 0 : offsets.rank(position - first);
  }

  StreamTable streams() {
    return streams;
  }

  Map<IndexTerm, Offsets> postings() {
    return postings;
  }

  long revision(int offset) {
    return revisions[offset];
  }
}
