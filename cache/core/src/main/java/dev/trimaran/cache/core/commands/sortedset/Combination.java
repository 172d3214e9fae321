package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.store.packed.CommandMemory;
import dev.trimaran.cache.core.store.packed.ValueLimits;
import dev.trimaran.cache.core.store.ranked.RankedMembers;
import java.util.function.DoubleBinaryOperator;

/**
 * Computes the union, intersection or difference of several input sets (the sources). As in Redis,
 * sources are processed from smallest to largest. The order must match Redis's, because the order
 * of floating-point additions affects the result.
 */
record Combination(
    SortedSetValue result, Aggregate aggregate, ValueLimits limits, CommandMemory memory) {

  void union(Source[] sources) {
    RankedMembers.Accumulator scores = result.accumulate();
    DoubleBinaryOperator combine = aggregate::of;
    for (Source source : Source.bySize(sources)) {
      source.forEach((member, score) -> {
        memory.resizeResult(result.bytesWith(member));
        scores.merge(member, nanToZero(source.weight() * score), combine);
      });
    }
    scores.finish(member -> memory.resizeResult(result.bytesWith(member)));
  }

  void intersection(Source[] sources) {
    Source[] sorted = Source.bySize(sources);
    Source smallest = sorted[0];
    smallest.forEach((member, score) -> {
      double combined = nanToZero(smallest.weight() * score);
      for (int i = 1; i < sorted.length; i++) {
        double other = sorted[i].score(member);
        if (Double.isNaN(other)) {
          return;
        }
        combined = aggregate.of(combined, other * sorted[i].weight());
      }
      memory.resizeResult(result.bytesWith(member));
      result.add(member, combined, limits);
    });
  }

  void difference(Source[] sources) {
    sources[0].forEach((member, score) -> {
      for (int i = 1; i < sources.length; i++) {
        if (!Double.isNaN(sources[i].score(member))) {
          return;
        }
      }
      memory.resizeResult(result.bytesWith(member));
      result.add(member, score, limits);
    });
  }

  private static double nanToZero(double score) {
    return Double.isNaN(score) ? 0 : score;
  }
}
