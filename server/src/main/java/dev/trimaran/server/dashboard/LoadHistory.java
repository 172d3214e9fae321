package dev.trimaran.server.dashboard;

import dev.trimaran.server.metrics.RequestCounts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests that one node completed in each recent second. This class is thread-safe. */
final class LoadHistory {

  /** The longest period that the dashboard's charts show. */
  static final int MAX_SAMPLES = 600;

  /**
   * The requests that were completed since the previous sample.
   *
   * @param second the time of the sample, in seconds since the Unix epoch
   * @param systems the counts by system: {@code kv}, {@code cache} or {@code events}
   * @param lookups null if the node runs no cache, or its release does not report lookups
   * @param seconds the time since the previous sample, which exceeds 1 if the node was paused or
   *     busy; 0 for a node's first sample, and null if its release does not report the time
   */
  record Sample(
      long second,
      Map<String, RequestCounts> systems,
      @Nullable Lookups lookups,
      @Nullable Long seconds) {}

  /** The cache's lookups that found a key, and those that did not. */
  record Lookups(long hits, long misses) {

    /** Returns the increase since an earlier reading, or since the counters were reset. */
    Lookups since(Lookups earlier) {
      return hits < earlier.hits || misses < earlier.misses
          ? this
          : new Lookups(hits - earlier.hits, misses - earlier.misses);
    }
  }

  /** Sorted by {@code second}, without duplicates. */
  private final Deque<Sample> samples = new ArrayDeque<>();

  /** Adds a sample. If the wall clock was set back, the samples from that time on are replaced. */
  synchronized void add(Sample sample) {
    while (!samples.isEmpty() && samples.getLast().second() >= sample.second()) {
      samples.removeLast();
    }
    samples.addLast(sample);
    if (samples.size() > MAX_SAMPLES) {
      samples.removeFirst();
    }
  }

  /** Returns the samples that are later than {@code second}, oldest first. */
  synchronized List<Sample> after(long second) {
    List<Sample> later = new ArrayList<>();
    for (Iterator<Sample> all = samples.descendingIterator(); all.hasNext(); ) {
      Sample sample = all.next();
      if (sample.second() <= second) {
        break;
      }
      later.add(sample);
    }
    return later.reversed();
  }
}
