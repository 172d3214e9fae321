package dev.trimaran.learn.grader;

/**
 * One thing to get right.
 *
 * @param name a word that is unique in its week
 * @param goal what the class does once the step passes
 */
public record Step(String name, Gate gate, String goal, Check check) {

  /** Runs the learner's class. */
  @FunctionalInterface
  public interface Check {
    /** Returns if all is well; throws a {@link Violation}, or what the learner's class threw. */
    void run(Attempt attempt);
  }

  public static Step example(String name, String goal, Check check) {
    return new Step(name, Gate.EXAMPLES, goal, check);
  }

  public static Step story(String name, String goal, Check check) {
    return new Step(name, Gate.STORIES, goal, check);
  }

  public static Step seeds(String name, String goal, Check check) {
    return new Step(name, Gate.SEEDS, goal, check);
  }
}
