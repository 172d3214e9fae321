package dev.trimaran.testsupport.runner;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** A selection of tests by tag. Each test is in exactly one of the first five suites. */
enum Suite {
  /** The tests of {@code ./build verify}, which the root POM selects by the same rule. */
  QUICK,
  /** The other tests that run for every commit. */
  SLOW,
  /** Live upgrades from the releases before the last, and repetitions with their data. */
  OLDER_RELEASES,
  /** The course's wrong and unusual solutions. */
  VARIANTS,
  /** Mutation tests. */
  MUTANTS,
  /** The tests that are repeated with other seeds. */
  SEEDED,
  /** The tests that are repeated at a larger size. */
  SOAK;

  /** Returns the suite's name on a command line, which is also the tag of its tests. */
  String tag() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean contains(String topLevelClass, Set<String> tags) {
    boolean everyCommit =
        Stream.of(OLDER_RELEASES, VARIANTS, MUTANTS).map(Suite::tag).noneMatch(tags::contains);
    boolean slow = !topLevelClass.endsWith("Test") || tags.contains("slow");
    return switch (this) {
      case QUICK -> everyCommit && !slow;
      case SLOW -> everyCommit && slow;
      case OLDER_RELEASES, VARIANTS, MUTANTS, SEEDED, SOAK -> tags.contains(tag());
    };
  }
}
