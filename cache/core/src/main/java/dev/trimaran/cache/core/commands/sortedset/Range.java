package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.store.ranked.RankedMembers;

/**
 * A range of members as given in a request: by rank, by score, or lexicographically. A range is not
 * tied to a particular sorted set.
 */
sealed interface Range permits RankRange, ScoreRange, LexRange {

  /**
   * Returns the ranks of the members in this range.
   *
   * @param reverse whether the members are requested from highest to lowest
   */
  Span ranksIn(RankedMembers members, boolean reverse);
}
