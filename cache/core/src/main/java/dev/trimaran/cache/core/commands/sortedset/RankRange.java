package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.commands.spec.Call;
import dev.trimaran.cache.core.store.ranked.RankedMembers;

/**
 * An inclusive range of ranks. Negative ranks count from the end. In a reverse query, ranks refer
 * to the reversed order.
 */
record RankRange(long from, long to) implements Range {

  static RankRange of(Call call, int from, int to) {
    long first = call.integer(from);
    return new RankRange(first, call.integer(to));
  }

  @Override
  public Span ranksIn(RankedMembers members, boolean reverse) {
    int size = members.size();
    long first = Math.max(0, from < 0 ? from + size : from);
    long last = Math.min(size - 1L, to < 0 ? to + size : to);
    if (first > last) {
      return Span.NONE;
    }
    return reverse
        ? new Span((int) (size - 1 - last), (int) (size - first))
        : new Span((int) first, (int) last + 1);
  }
}
