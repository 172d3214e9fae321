package dev.trimaran.learn.grader;

import java.util.List;
import java.util.Locale;

/**
 * One exercise.
 *
 * @param exercise the simple name of the class that the learner writes
 * @param hours an estimate of the work, lesson included
 */
public record Week(int number, String title, String exercise, int hours, List<Step> steps) {

  /** The lesson, as seen from the root of the checkout. */
  public String page() {
    return String.format(Locale.ROOT, "docs/learn/week-%02d.md", number);
  }
}
