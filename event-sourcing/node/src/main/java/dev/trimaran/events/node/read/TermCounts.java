package dev.trimaran.events.node.read;

import dev.trimaran.events.core.index.IndexTerm;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.TextSizes;
import dev.trimaran.events.node.memory.LruCache;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * A cache of cumulative event counts per index term (such as an event type or a category). For each
 * recently read term, it stores how many events with that term precede each index segment. Full
 * segments are immutable, so the counts stay valid.
 */
final class TermCounts {

  private final LruCache<IndexTerm, long[]> cache;

  TermCounts(LruCache<IndexTerm, long[]> cache) {
    this.cache = cache;
  }

  /**
   * Returns, for each segment in a view, the number of events with the term in all earlier
   * segments.
   */
  long[] countsBefore(IndexView view, IndexTerm term) throws IOException {
    List<Segment<IOException>> segments = view.segments();
    long[] counts = Objects.requireNonNullElse(cache.get(term), new long[0]);
    if (counts.length < segments.size()) {
      long[] extended = Arrays.copyOf(counts, segments.size());
      for (int i = Math.max(1, counts.length); i < extended.length; i++) {
        extended[i] = extended[i - 1] + segments.get(i - 1).count(term);
      }
      cache.put(term, extended, TextSizes.of(term.name()) + (long) Long.BYTES * extended.length);
      counts = extended;
    }
    return counts;
  }
}
