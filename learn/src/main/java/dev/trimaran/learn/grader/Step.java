package dev.trimaran.learn.grader;

/**
 * One graded step of a week.
 *
 * @param name a short name that is unique within the week
 * @param goal a description of what the class does once the step passes
 */
public record Step(String name, Gate gate, String goal, Check check) {

  /** Runs the learner's class. */
  @FunctionalInterface
  public interface Check {
    /**
     * Returns normally if the step passes. Otherwise throws a {@link Violation}, or the exception
     * from the learner's class.
     */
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
