package dev.trimaran.learn.grader;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A property that the learner's code must satisfy, with three hints that do not give away the
 * solution.
 *
 * @param question the first hint, a question to think about
 * @param place the second hint, which says where to look in the learner's class
 * @param source the third hint, which says what to read
 * @param mistake the mistake that one check of the rule detects, or an empty string; see {@link
 *     #when}
 */
public record Rule(
    String name, String statement, String question, String place, String source, String mistake) {

  public Rule(String name, String statement, String question, String place, String source) {
    this(name, statement, question, place, source, "");
  }

  /**
   * Returns this rule for one particular check. A rule can be violated in several ways, and the
   * hints for one way mislead a learner who made another mistake. The name, the statement and the
   * source stay the same.
   *
   * @param mistake a sentence that is true whenever the check fails, so it does not name a cause
   */
  public Rule when(String mistake, String question, String place) {
    return new Rule(name, statement, question, place, source, mistake);
  }

  public List<String> hints() {
    return List.of(question, place, source);
  }

  /**
   * Throws a {@link Violation} unless {@code holds} is true. The message is built from the format
   * string {@code detail} and its arguments.
   */
  public void require(boolean holds, String detail, @Nullable Object... arguments) {
    if (!holds) {
      throw new Violation(this, String.format(Locale.ROOT, detail, arguments));
    }
  }

  /** Throws a {@link Violation} unless the two values are equal. */
  public void expect(String description, @Nullable Object expected, @Nullable Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new Violation(this, description + ": expected " + expected + ", got " + actual);
    }
  }
}
