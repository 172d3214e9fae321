package dev.trimaran.learn.grader;

/** The kinds of test steps, in the order in which they are run in each week. */
public enum Gate {
  /** A test of one node or object in one situation, usually taken from a paper. */
  EXAMPLES,
  /** A scripted scenario. */
  STORIES,
  /** Many runs with random faults, in which invariants are checked after every event. */
  SEEDS
}
