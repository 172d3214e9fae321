package dev.trimaran.learn.grader;

/** The kinds of steps, in the order in which a week has them. */
public enum Gate {
  /** One node or object, one situation, mostly from a paper. */
  EXAMPLES,
  /** A scripted story. */
  STORIES,
  /** Random faults, and invariants after every event. */
  SEEDS
}
