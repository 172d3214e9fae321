package dev.trimaran.cache.core.sortedset;

import dev.trimaran.cache.core.ranked.RankedMembers;

/** A range of members, specified independently of any sorted set. */
sealed interface Range permits RankRange, ScoreRange, LexRange {

  /**
   * Returns the ranks of the members in this range.
   *
   * @param reverse whether the members are requested from highest to lowest
   */
  Span in(RankedMembers members, boolean reverse);
}
