package dev.trimaran.learn.grader;

import java.util.List;
import java.util.Locale;

/**
 * One week of the course.
 *
 * @param exercise the simple name of the class that the learner writes
 * @param hours the estimated effort, including reading the lesson
 */
public record Week(int number, String title, String exercise, int hours, List<Step> steps) {

  /** Returns the path of the lesson, relative to the root of the repository. */
  public String page() {
    return String.format(Locale.ROOT, "docs/learn/week-%02d.md", number);
  }
}
