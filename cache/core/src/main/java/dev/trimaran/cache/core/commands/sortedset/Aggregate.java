package dev.trimaran.cache.core.commands.sortedset;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.Word;

/**
 * The function that combines a member's scores from the input sets of a union or intersection (the
 * {@code AGGREGATE} option).
 */
enum Aggregate {
  SUM {
    @Override
    double of(double one, double other) {
      double sum = one + other;
      return Double.isNaN(sum) ? 0 : sum;
    }
  },
  MIN {
    @Override
    double of(double one, double other) {
      return other < one ? other : one;
    }
  },
  MAX {
    @Override
    double of(double one, double other) {
      return other > one ? other : one;
    }
  };

  private final Word word = Word.of(name());

  abstract double of(double one, double other);

  /** Parses the aggregate named by an argument. */
  static Aggregate of(Arguments arguments, int index) {
    for (Aggregate each : values()) {
      if (arguments.is(index, each.word)) {
        return each;
      }
    }
    throw CommandErrors.SYNTAX;
  }
}
