package dev.trimaran.testsupport.runner;

import java.util.Set;

/** A selection of tests by tag. Each test is in exactly one of the first three suites. */
enum Suite {
  /** The tests of {@code ./build verify}, which the root POM selects by the same rule. */
  QUICK,
  /** The other tests that run for every commit. */
  SLOW,
  /** Mutation tests. */
  MUTANTS,
  /** The tests that are repeated with other seeds. */
  SEEDED,
  /** The tests that are repeated at a larger size. */
  SOAK;

  boolean contains(String topLevelClass, Set<String> tags) {
    boolean mutants = tags.contains("mutants");
    boolean slow =
        !topLevelClass.endsWith("Test") || tags.contains("slow") || tags.contains("long");
    return switch (this) {
      case QUICK -> !mutants && !slow;
      case SLOW -> !mutants && slow;
      case MUTANTS -> mutants;
      case SEEDED -> tags.contains("seeded");
      case SOAK -> tags.contains("soak");
    };
  }
}
