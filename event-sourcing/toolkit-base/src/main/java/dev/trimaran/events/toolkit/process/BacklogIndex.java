package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.worker.core.Item;
import dev.trimaran.events.toolkit.worker.core.Obstacle;
import dev.trimaran.events.toolkit.worker.core.Payload;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The positions of the stuck keys' events in the pages that retries have read. The log has no index
 * by process, so each retry would otherwise read the same pages again. A discarded page only costs
 * another read. This class is thread-safe, and keeps no event data.
 */
final class BacklogIndex {
  /** Enough for about three million events. */
  static final long MAX_BYTES = 32 << 20;

  private static final int SEGMENT_BYTES = 256;
  private static final int KEY_BYTES = 64;

  /** The next step in reading a backlog. */
  sealed interface Lookup {
    /** The keys have no other event before {@code next}. */
    record Known(List<Long> positions, long next) implements Lookup {}

    /** The log must be read, at most up to {@code before}. */
    record Unknown(long before) implements Lookup {}
  }

  /**
   * A page that ends before {@code next}.
   *
   * @param unreadable the position of each stream's first event that could not be routed
   */
  private record Segment(
      long number, long next, Map<String, long[]> positions, Map<String, Long> unreadable) {
    long[] positionsOf(Set<String> keys) {
      return keys.stream()
          .map(positions::get)
          .filter(Objects::nonNull)
          .flatMapToLong(LongStream::of)
          .sorted()
          .toArray();
    }

    long bytes() {
      return SEGMENT_BYTES
          + positions.values().stream()
              .mapToLong(each -> KEY_BYTES + (long) Long.BYTES * each.length)
              .sum()
          + unreadable.keySet().stream().mapToLong(each -> 2L * KEY_BYTES + each.length()).sum();
    }
  }

  private final long maxBytes;

  /** The segments by their first position. */
  private final NavigableMap<Long, Segment> segments = new TreeMap<>();

  /** Invariant: each segment from this number on has all events of the key in its range. */
  private final Map<String, Long> indexedSince = new HashMap<>();

  private long lastNumber;
  private long bytes;

  BacklogIndex(long maxBytes) {
    this.maxBytes = maxBytes;
  }

  /**
   * Looks up at most {@code limit} events of some keys in {@code [from, before)}, which is not
   * empty.
   */
  synchronized Lookup find(
      Set<String> keys, long from, long before, int limit, Map<String, StoredBacklog> backlogs) {
    List<Long> found = new ArrayList<>();
    long next = from;
    while (next < before) {
      var entry = segments.floorEntry(next);
      if (entry == null
          || entry.getValue().next() <= next
          || !covers(entry.getValue(), keys, backlogs)) {
        break;
      }
      long end = Math.min(before, entry.getValue().next());
      for (long position : entry.getValue().positionsOf(keys)) {
        if (position >= next && position < end) {
          if (found.size() == limit) {
            return new Lookup.Known(found, position);
          }
          found.add(position);
        }
      }
      next = end;
    }
    if (next > from) {
      return new Lookup.Known(found, next);
    }
    for (var later : segments.subMap(from, false, before, false).entrySet()) {
      if (covers(later.getValue(), keys, backlogs)) {
        return new Lookup.Unknown(later.getKey());
      }
    }
    return new Lookup.Unknown(before);
  }

  /** An unreadable event may belong to any process, unless it still waits with its stream. */
  private boolean covers(Segment segment, Set<String> keys, Map<String, StoredBacklog> backlogs) {
    if (keys.stream()
        .anyMatch(key -> segment.number() < indexedSince.getOrDefault(key, Long.MAX_VALUE))) {
      return false;
    }
    return keys.stream().allMatch(key -> isUnrouted(backlogs.get(key)))
        || segment.unreadable().entrySet().stream()
            .allMatch(event -> isHeld(backlogs.get(event.getKey()), event.getValue()));
  }

  private static boolean isUnrouted(@Nullable StoredBacklog backlog) {
    return backlog != null && backlog.obstacle() instanceof Obstacle.UnreadableEvent;
  }

  private static boolean isHeld(@Nullable StoredBacklog stream, long position) {
    return stream != null
        && isUnrouted(stream)
        && stream.reason() != null
        && stream.position() <= position;
  }

  /** Indexes the inputs of all events in {@code [from, next)} for the keys that have a backlog. */
  synchronized void add(
      long from, long next, List<Item> items, Map<String, StoredBacklog> backlogs) {
    lastNumber++;
    indexedSince.keySet().retainAll(backlogs.keySet());
    backlogs.keySet().forEach(key -> indexedSince.putIfAbsent(key, lastNumber));
    Map<String, LongStream.Builder> found = new HashMap<>();
    Map<String, Long> unreadable = new HashMap<>();
    for (Item item : items) {
      if (item.payload() instanceof Payload.Unreadable) {
        unreadable.putIfAbsent(item.streamKey(), item.position());
      }
      for (String key : List.of(item.key(), item.streamKey())) {
        StoredBacklog backlog = backlogs.get(key);
        if (backlog != null) {
          found.computeIfAbsent(backlog.key(), _ -> LongStream.builder()).add(item.position());
        }
      }
    }
    Map<String, long[]> positions = new HashMap<>();
    found.forEach((key, own) -> positions.put(key, own.build().distinct().toArray()));

    var overlapped = segments.floorEntry(next);
    if (overlapped != null && overlapped.getKey() < next && overlapped.getValue().next() > next) {
      put(next, overlapped.getValue());
    }
    List.copyOf(segments.subMap(from, next).keySet()).forEach(this::remove);
    put(from, new Segment(lastNumber, next, positions, unreadable));
    while (bytes > maxBytes) {
      remove(segments.firstKey());
    }
  }

  private void put(long from, Segment segment) {
    segments.put(from, segment);
    bytes += segment.bytes();
  }

  private void remove(long from) {
    bytes -= Objects.requireNonNull(segments.remove(from)).bytes();
  }

  synchronized void clear() {
    segments.clear();
    indexedSince.clear();
    bytes = 0;
  }
}
