package dev.trimaran.learn.grader;

/**
 * One graded test in a week of the course.
 *
 * @param name a short name that is unique within the week
 * @param goal a description of the behavior that the step tests
 */
public record Step(String name, Gate gate, String goal, Check check) {

  /** The test code of a step. */
  @FunctionalInterface
  public interface Check {
    /**
     * Tests the learner's class, and returns normally if the step passes. Otherwise throws a {@link
     * Violation}, or propagates the exception that the learner's class threw.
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
