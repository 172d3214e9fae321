package dev.trimaran.learn;

import dev.trimaran.learn.grader.Gate;
import dev.trimaran.learn.grader.Grader;
import dev.trimaran.learn.grader.Rule;
import dev.trimaran.learn.grader.Step;
import dev.trimaran.learn.grader.Verdict;
import dev.trimaran.learn.grader.Week;
import dev.trimaran.learn.project.LearnException;
import dev.trimaran.learn.week.Course;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The entry point through which the JUnit tests in a learner's project call the grader. It lets
 * learners run the grader from Maven or from an IDE.
 */
public final class Lab {

  private static final String SEED_PROPERTY = "lab.seed";

  private Lab() {}

  /** Returns the names of a week's steps, in order. */
  public static List<String> steps(int week) {
    return Course.steps(Course.week(week)).stream().map(Step::name).toList();
  }

  /**
   * Grades one step. If the system property {@code lab.seed} is set, a step with random runs
   * executes only that seed, exactly once, so that a debugger can follow it.
   *
   * @throws AssertionError if the step fails; the message names the step and the violated rule, and
   *     includes the trace
   */
  public static void check(int week, String step, Class<?> solution) {
    Step graded = step(Course.week(week), step);
    String seed = System.getProperty(SEED_PROPERTY, "");
    if (!seed.matches("(-?\\d+)?")) {
      throw new LearnException(SEED_PROPERTY + " must be a whole number, but is '" + seed + "'");
    }
    Verdict verdict =
        seed.isEmpty()
            ? Grader.grade(graded, solution, OptionalLong.empty())
            : Grader.gradeOnce(graded, solution, Long.parseLong(seed));
    if (verdict instanceof Verdict.Failed failed) {
      Verdict.Failed reported = outOfOrder(Course.week(week), graded, solution, failed);
      List<String> text = new ArrayList<>(reported.explain(!seed.isEmpty()));
      failed.seed().ifPresent(n -> text.add("To run only this seed: -D" + SEED_PROPERTY + "=" + n));
      throw new AssertionError("Week " + week + ", step " + step + ": " + String.join("\n", text));
    }
  }

  /**
   * Returns the failure to report for a step that was graded without the steps before it. A
   * diagnosis assumes that those steps pass, so it is omitted if one of them fails. It is also
   * omitted under a debugger, where running those steps would stop at the learner's breakpoints.
   */
  static Verdict.Failed outOfOrder(Week week, Step step, Class<?> solution, Verdict.Failed failed) {
    Rule rule = failed.rule();
    if (rule.mistake().isEmpty() || Grader.isDebugged()) {
      return failed.with(rule.when("", rule.question(), rule.place()), "");
    }
    for (Step earlier : Course.steps(week)) {
      if (earlier.name().equals(step.name()) || earlier.gate() == Gate.SEEDS) {
        break; // The steps with random runs come last.
      }
      if (Grader.grade(earlier, solution, OptionalLong.empty()) instanceof Verdict.Failed) {
        String advice = "The earlier step " + earlier.name() + " fails too, so start there.";
        return failed.with(
            rule.when("", "Do both failures have one cause?", advice), "\n" + advice);
      }
    }
    return failed;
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
