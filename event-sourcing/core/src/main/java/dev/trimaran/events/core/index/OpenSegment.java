package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.TextSizes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The newest index segment, which stays in memory until it is full. It uses about 45 bytes per
 * event, plus its {@link #termBytes()}.
 */
public final class OpenSegment implements Segment<RuntimeException> {

  /** The memory for each use of a tag: in the postings, in the journal, and in the new file. */
  private static final int TAG_USE_BYTES = 8;

  /** The memory of a term apart from its name, including what sealing needs. */
  private static final int TERM_OVERHEAD_BYTES = 160;

  /** The memory of the postings of an event's terms other than tags. */
  private static final int POSTING_BYTES = 8;

  private final long first;
  private final int capacity;
  private final Column entries = new Column();
  private final Column numbers = new Column();

  /** For each full block of locations, the latest creation time up to the end of that block. */
  private final Column blockTimes = new Column();

  private long termBytes;

  /** The part of the journal that {@link #termBytes} includes. */
  private long termJournalBytes;

  /**
   * The number of events, which is also the number of elements in each column of events. Invariant:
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
    this.streams = new StreamTable(capacity, secret);
  }

  /**
   * Adds an event at position {@link #end}.
   *
   * @param created the creation time, in milliseconds since 1970
   */
  public void add(EventLocation location, long created, long streamHash, List<IndexTerm> terms) {
    Checks.that(size < capacity, "events must not be added to a full segment");

    if (size > 0) {
      boolean next =
          location.entry() == entries.get(size - 1)
              ? location.number() == numbers.get(size - 1) + 1
              : location.entry() > entries.get(size - 1) && location.number() == 0;
      Checks.that(next, "events must be indexed in log order", location.entry(), first + size);
    }
    entries.add(location.entry());
    numbers.add(location.number());
    streams.add(streamHash, location.revision());
    journal.event(location, created, streamHash, terms.size());
    for (IndexTerm term : terms) {
      Offsets offsets = postings.get(term);
      if (offsets == null) {
        offsets = new Offsets(postings.size() + 1);
        postings.put(term, offsets);
        journal.newTerm(term);
        termBytes += termBytes(term);
        termJournalBytes += term.name().length();
      } else {
        journal.term(offsets.number());
      }
      offsets.add(size);
      if (term.kind() == IndexTerm.Kind.TAG) {
        termBytes += TAG_USE_BYTES;
        termJournalBytes++;
      }
    }
    latestCreated = Math.max(latestCreated, created);
    size++;
    if (size % SegmentWriter.LOCATIONS_PER_BLOCK == 0) {
      blockTimes.add(latestCreated);
    }
  }

  /** Returns the memory of a term, whose name is also in the journal and in the new file. */
  private static long termBytes(IndexTerm term) {
    return TERM_OVERHEAD_BYTES + TextSizes.of(term.name()) + 2 * TextSizes.ofUtf8(term.name());
  }

  /**
   * Returns the part of {@link #heapBytes} that depends on the events' types, categories and tags.
   */
  public long termBytes() {
    return termBytes;
  }

  /** Returns an estimate of the memory that the segment uses. */
  public long heapBytes() {
    long columns = entries.heapBytes() + numbers.heapBytes() + streams.heapBytes();
    return columns
        + (long) size * POSTING_BYTES
        + journal.heapBytes()
        - termJournalBytes
        + termBytes;
  }

  @Override
  public int countCreatedBefore(long millis) {
    int blocks = 0;
    while (blocks < blockTimes.size() && blockTimes.get(blocks) < millis) {
      blocks++;
    }
    return blocks * SegmentWriter.LOCATIONS_PER_BLOCK;
  }

  /** Returns the latest creation time up to the end of a block of locations. */
  long latestCreatedThrough(int block) {
    return block < blockTimes.size() ? blockTimes.get(block) : latestCreated;
  }

  /** Returns whether the segment has reached its capacity. */
  public boolean isFull() {
    return size == capacity;
  }

  /** Serializes the segment for a snapshot. {@link Journal#replay} restores the segment. */
  public CheckpointPiece journal() {
    return journal.capture(first, size);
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
    streams.find(streamHash, first, into);
  }

  @Override
  public EventLocations locations(long from, int max) {
    Checks.argument(
        from >= first && from < end() && max > 0, "the position must be in this segment");
    int start = (int) (from - first);
    int count = Math.min(size - start, max);
    long[] foundEntries = new long[count];
    int[] foundNumbers = new int[count];
    long[] revisions = new long[count];
    for (int i = 0; i < count; i++) {
      foundEntries[i] = entries.get(start + i);
      foundNumbers[i] = (int) numbers.get(start + i);
      revisions[i] = revision(start + i);
    }
    return new EventLocations(from, foundEntries, foundNumbers, revisions);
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
    return streams.revision(offset);
  }
}
