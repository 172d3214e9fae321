package dev.trimaran.apichaos.check;

import dev.trimaran.chaos.process.run.Findings;
import java.util.List;

/**
 * The result of one checker.
 *
 * @param summary how much the checker has examined
 */
public record Result(String summary, Findings findings) {

  private static final int MAX_REPORTED_VIOLATIONS = 3;

  static Result of(List<String> violations) {
    return new Result(
        "", Findings.violated(violations.stream().limit(MAX_REPORTED_VIOLATIONS).toList()));
  }

  /** Adds a count to the summary. A count below the minimum makes the result inconclusive. */
  Result counting(long count, String subject, int minimum) {
    String text = count + " " + subject;
    return new Result(
        summary.isEmpty() ? text : summary + ", " + text,
        count >= minimum
            ? findings
            : findings.plus(Findings.inconclusive("only " + text + "; the minimum is " + minimum)));
  }
}
