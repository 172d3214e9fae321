package dev.trimaran.learn.grader;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Something that must hold, with three hints for whoever broke it. No hint is a solution.
 *
 * @param question the first hint
 * @param place the second: where to look in one's own class
 * @param source the third: what to read
 */
public record Rule(String name, String statement, String question, String place, String source) {

  public List<String> hints() {
    return List.of(question, place, source);
  }

  /** Fails unless {@code holds}; the detail is a format with its arguments. */
  public void require(boolean holds, String detail, @Nullable Object... arguments) {
    if (!holds) {
      throw new Violation(this, String.format(Locale.ROOT, detail, arguments));
    }
  }

  /** Fails unless the two values are equal. */
  public void expect(String what, @Nullable Object expected, @Nullable Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new Violation(this, what + ": expected " + expected + ", got " + actual);
    }
  }
}
