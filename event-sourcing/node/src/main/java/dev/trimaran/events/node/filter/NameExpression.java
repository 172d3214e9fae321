package dev.trimaran.events.node.filter;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;

/**
 * A .NET regular expression that is matched against stream names and event types.
 *
 * <p>Matching uses RE2, which runs in linear time and therefore does not support look-around.
 * However, a look-ahead at the start of the input, as in {@code ^(?!\$)}, is simply a condition on
 * the whole input, and so is a look-behind at the end. This class supports those two cases as
 * follows:
 *
 * <ol>
 *   <li>It evaluates each condition separately against the input.
 *   <li>It replaces each true condition with the empty pattern, and each false condition with a
 *       pattern that never matches.
 *   <li>It runs the resulting expression with RE2.
 * </ol>
 */
public final class NameExpression implements Predicate<String> {

  /**
   * The maximum number of conditions in an expression. Each combination of condition results needs
   * its own compiled pattern, so each condition doubles the number of possible patterns.
   */
  static final int MAX_CONDITIONS = 8;

  private static final String MET = "(?:)";
  private static final String NOT_MET = "[^\\x00-\\x{10FFFF}]";

  private final String translated;
  private final List<Condition> conditions;

  /**
   * The patterns, compiled on demand. The array index is a bit mask with one bit for the result of
   * each condition.
   */
  private final AtomicReferenceArray<Pattern> compiled;

  /** The test that a condition applies to the input. */
  enum Kind {
    /** Whether the input starts with a match. */
    BEGINS,
    /** Whether a match starts anywhere before the end of the input. */
    CONTAINS,
    /** Whether the input ends with a match. */
    ENDS
  }

  /**
   * A look-ahead or look-behind that is evaluated as a condition on the whole input.
   *
   * @param offset the offset of the look-around in the translated expression
   * @param positive true for a positive look-around, false for a negative look-around
   */
  record Condition(int offset, Kind kind, boolean positive, NameExpression of) {

    boolean isMet(String text) {
      return positive
          == switch (kind) {
            case BEGINS -> of.pattern(text).matcher(text).lookingAt();
            case ENDS -> of.pattern(text).matcher(text).find();
            case CONTAINS -> {
              var found = of.pattern(text).matcher(text);
              yield found.find() && found.start() < text.length();
            }
          };
    }
  }

  NameExpression(String translated, List<Condition> conditions) {
    this.translated = translated;
    this.conditions = List.copyOf(conditions);
    this.compiled = new AtomicReferenceArray<>(1 << conditions.size());
    try {
      compiled(0);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(e.getDescription() + ": " + e.getPattern(), e);
    }
  }

  /**
   * Parses an expression.
   *
   * @throws IllegalArgumentException if the expression is malformed or cannot be matched in linear
   *     time; the message gives the reason
   */
  public static NameExpression of(String expression) {
    return new ExpressionReader(expression).read();
  }

  /** Returns whether the expression matches anywhere in the text. */
  @Override
  public boolean test(String text) {
    return pattern(text).matcher(text).find();
  }

  boolean hasConditions() {
    return !conditions.isEmpty();
  }

  private Pattern pattern(String text) {
    int results = 0;
    for (int i = 0; i < conditions.size(); i++) {
      results |= conditions.get(i).isMet(text) ? 1 << i : 0;
    }
    return compiled(results);
  }

  private Pattern compiled(int results) {
    Pattern pattern = compiled.get(results);
    if (pattern == null) {
      var filled = new StringBuilder();
      int from = 0;
      for (int i = 0; i < conditions.size(); i++) {
        int offset = conditions.get(i).offset();
        filled.append(translated, from, offset).append((results >> i & 1) == 1 ? MET : NOT_MET);
        from = offset;
      }
      pattern = Pattern.compile(filled.append(translated, from, translated.length()).toString());
      compiled.set(results, pattern);
    }
    return pattern;
  }
}
