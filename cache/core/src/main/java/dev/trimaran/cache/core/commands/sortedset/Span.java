package dev.trimaran.cache.core.commands.sortedset;

/**
 * A range of consecutive ranks (positions in a sorted set).
 *
 * @param first the lowest rank in the range
 * @param end one more than the highest rank in the range; the range is empty if {@code end <=
 *     first}
 */
record Span(int first, int end) {

  static final Span NONE = new Span(0, 0);

  int size() {
    return Math.max(0, end - first);
  }

  /**
   * Applies {@code LIMIT}: skips {@code offset} ranks and keeps the next {@code limit} ranks. If
   * {@code reverse} is true, counting starts from the highest rank. A negative offset gives an
   * empty span, and a negative limit keeps all remaining ranks.
   */
  Span limited(long offset, long limit, boolean reverse) {
    if (offset < 0 || offset >= size()) {
      return NONE;
    }
    int taken = (int) (limit < 0 ? size() - offset : Math.min(limit, size() - offset));
    int skipped = (int) offset;
    return reverse
        ? new Span(end - skipped - taken, end - skipped)
        : new Span(first + skipped, first + skipped + taken);
  }
}
