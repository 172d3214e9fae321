package dev.trimaran.chaos.history;

/** The outcome of an operation, as far as its client can determine it. */
public enum Outcome {
  /** The operation took effect. */
  OK,
  /** The operation has certainly not taken effect and never will. */
  FAIL,
  /**
   * The outcome is unknown. The operation may have taken effect, may do so later, or may never do
   * so.
   */
  INFO
}
