package dev.trimaran.learn;

import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.week.Course;
import java.util.List;
import java.util.OptionalLong;

/**
 * The entry point through which the JUnit tests in a learner's project call the grader. It lets
 * learners run the grader from Maven or from an IDE.
 */
public final class Lab {

  private Lab() {}

  /** Returns the names of a week's steps, in order. */
  public static List<String> steps(int week) {
    return Course.steps(Course.week(week)).stream().map(Step::name).toList();
  }

  /**
   * Grades one step.
   *
   * @throws AssertionError if the step fails; the message names the step and the violated rule, and
   *     includes the trace
   */
  public static void check(int week, String step, Class<?> solution) {
    Verdict verdict = Grader.grade(step(Course.week(week), step), solution, OptionalLong.empty());
    if (verdict instanceof Verdict.Failed failed) {
      throw new AssertionError(
          "Week " + week + ", step " + step + ": " + String.join("\n", failed.explain(false)));
    }
  }

  static Step step(Week week, String name) {
    return Course.steps(week).stream()
        .filter(step -> step.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new LearnException(
                "week "
                    + week.number()
                    + " has no step "
                    + name
                    + "; its steps are "
                    + steps(week.number())));
  }
}
