package dev.trimaran.events.node.read;

import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A cache of cumulative event counts per index term (such as an event type or a category). For each
 * recently read term, it stores how many events with that term precede each index segment. Full
 * segments are immutable, so the counts stay valid.
 */
final class TermCounts {

  private static final int MAX_TERMS = 256;

  private final LinkedHashMap<IndexTerm, long[]> cache =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<IndexTerm, long[]> eldest) {
          return size() > MAX_TERMS;
        }
      };

  /**
   * Returns, for each segment in a view, the number of events with the term in all earlier
   * segments.
   */
  long[] countsBefore(IndexView view, IndexTerm term) throws IOException {
    List<Segment<IOException>> segments = view.segments();
    long[] counts = get(term);
    if (counts.length < segments.size()) {
      long[] extended = Arrays.copyOf(counts, segments.size());
      for (int i = Math.max(1, counts.length); i < extended.length; i++) {
        extended[i] = extended[i - 1] + segments.get(i - 1).count(term);
      }
      put(term, extended);
      counts = extended;
    }
    return counts;
  }

  private synchronized long[] get(IndexTerm term) {
    return cache.getOrDefault(term, new long[0]);
  }

  private synchronized void put(IndexTerm term, long[] counts) {
    cache.put(term, counts);
  }
}
