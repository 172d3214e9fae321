package dev.trimaran.raft.node.wal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which segment file contains each entry of a log that is never compacted. The node's main
 * event loop updates this mapping as entries become durable, and any thread may perform lookups.
 *
 * <p>New entries are written to the <em>active</em> segment. When that segment is full, it is
 * closed for writing, or <em>sealed</em>. An entry is <em>live</em> unless a later leader has
 * replaced it with another entry at the same log index. A segment's <em>sparse index</em> gives the
 * file offsets of some of its entries.
 *
 * <p>This class uses 24 bytes of memory per full segment, plus the sparse indexes of the active
 * segment and a few recently sealed segments.
 */
public final class KeptLog {

  /** The range of live entries in a full segment. */
  record Span(long number, long first, long last) {}

  /**
   * The location of an entry.
   *
   * @param number the number of the segment that contains the entry
   * @param last the index of the last live entry in that segment
   * @param salt the random number that identifies the version of the segment file. {@code block} is
   *     valid only for that version.
   * @param block the block of consecutive entries that contains the entry, or null if the segment
   *     is full. For a full segment, the caller must look up the block in the segment's index file.
   */
  record Location(long number, long last, long salt, @Nullable EntryBlock block) {}

  private record CachedIndex(long salt, OffsetIndex index) {}

  /**
   * The number of recently sealed segments whose indexes stay in memory, because their index files
   * may not be written yet.
   */
  private static final int MAX_CACHED_INDEXES = 4;

  private final List<Span> fullSegments = new ArrayList<>();
  private final List<EntryPosition> positions = new ArrayList<>();
  private final Map<Long, CachedIndex> recent =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Long, CachedIndex> eldest) {
          return size() > MAX_CACHED_INDEXES;
        }
      };
  private long number;
  private long salt;
  private long last;

  /** Returns the first index of the log, or 0 if it is empty. */
  public synchronized long firstIndex() {
    if (!fullSegments.isEmpty()) {
      return fullSegments.getFirst().first();
    }
    return positions.isEmpty() ? 0 : positions.getFirst().index();
  }

  /** Returns the last durable index, or 0 if the log is empty. */
  public synchronized long lastIndex() {
    return positions.isEmpty() && !fullSegments.isEmpty() ? fullSegments.getLast().last() : last;
  }

  /**
   * Adds a full segment, using the summary in {@code seal} instead of reading the segment's
   * entries.
   */
  synchronized void add(SegmentSeal seal) {
    if (seal.firstIndex() > 0) {
      truncateFrom(seal.firstIndex());
      fullSegments.add(new Span(seal.number(), seal.firstIndex(), seal.lastIndex()));
    }
  }

  /** Starts a new segment after the previous one has been sealed. */
  synchronized void begin(long newNumber, long newSalt) {
    number = newNumber;
    salt = newSalt;
    positions.clear();
  }

  /**
   * Records that a batch in the active segment has become durable.
   *
   * @param newPositions the batch's additions to the sparse index
   * @param lastIndex the new last index of the log
   */
  synchronized void onBatchDurable(List<EntryPosition> newPositions, long lastIndex) {
    for (EntryPosition sample : newPositions) {
      truncateFrom(sample.index());
      positions.add(sample);
    }
    last = lastIndex;
  }

  /** Returns the log index of the first live entry in the active segment, or 0 if there is none. */
  synchronized long activeFirstIndex() {
    return positions.isEmpty() ? 0 : positions.getFirst().index();
  }

  /** Marks the active segment as full and returns its sparse index. */
  synchronized OffsetIndex seal() {
    OffsetIndex index = new OffsetIndex(positions);
    if (!positions.isEmpty()) {
      fullSegments.add(new Span(number, positions.getFirst().index(), last));
      recent.put(number, new CachedIndex(salt, index));
      positions.clear();
    }
    return index;
  }

  /** Returns the sparse index of a recently sealed segment, or null if it is no longer cached. */
  synchronized @Nullable OffsetIndex recent(long segment, long segmentSalt) {
    CachedIndex found = recent.get(segment);
    return found != null && found.salt() == segmentSalt ? found.index() : null;
  }

  /** Returns the full segments that end at or before {@code index}, oldest first. */
  synchronized List<Span> spans(long index) {
    return fullSegments.stream().filter(span -> span.last() <= index).toList();
  }

  /**
   * Returns the highest log index up to {@code index} at which a full segment ends, or 0 if there
   * is none.
   */
  synchronized long lastFull(long index) {
    for (Span span : fullSegments.reversed()) {
      if (span.last() <= index) {
        return span.last();
      }
    }
    return 0;
  }

  /** Returns the range of live entries in a full segment, or null if it has none. */
  synchronized @Nullable Span span(long segment) {
    for (Span span : fullSegments) {
      if (span.number() == segment) {
        return span;
      }
    }
    return null;
  }

  /** Returns the location of an entry, or null if it is not in the log. */
  synchronized @Nullable Location locate(long index) {
    if (!positions.isEmpty() && index >= positions.getFirst().index()) {
      return index > last ? null : new Location(number, last, salt, block(index));
    }
    int low = 0;
    int high = fullSegments.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      Span span = fullSegments.get(middle);
      if (index < span.first()) {
        high = middle - 1;
      } else if (index > span.last()) {
        low = middle + 1;
      } else {
        return new Location(span.number(), span.last(), 0, null);
      }
    }
    return null;
  }

  private EntryBlock block(long index) {
    int low = 0;
    int high = positions.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (positions.get(middle).index() <= index) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    long end = low + 1 < positions.size() ? positions.get(low + 1).index() - 1 : last;
    return new EntryBlock(positions.get(low), end);
  }

  /**
   * Removes the entry at {@code index} and all later entries from the mapping, because a new leader
   * has overwritten them (Raft paper, section 5.3).
   */
  private void truncateFrom(long index) {
    while (!positions.isEmpty() && positions.getLast().index() >= index) {
      positions.removeLast();
    }
    if (!positions.isEmpty()) {
      return; // the overwritten entries are all in the active segment
    }
    while (!fullSegments.isEmpty() && fullSegments.getLast().last() >= index) {
      Span truncateFrom = fullSegments.removeLast();
      if (truncateFrom.first() < index) {
        fullSegments.add(new Span(truncateFrom.number(), truncateFrom.first(), index - 1));
      }
    }
  }
}
