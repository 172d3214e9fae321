package dev.trimaran.learn.grader;

/** Thrown when the learner's class violates a rule. */
public final class Violation extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient Rule rule;

  public Violation(Rule rule, String detail) {
    super(detail, null, false, false);
    this.rule = rule;
  }

  public Rule rule() {
    return rule;
  }
}
