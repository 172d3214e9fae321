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

  /**
   * The maximum number of patterns that are kept. It is prime, so that each condition has a slot.
   */
  private static final int MAX_VARIANTS = 11;

  private static final int PATTERN_BYTES = 1 << 10;

  /** An instruction, its syntax node while it is compiled, and its state in a matcher. */
  private static final int STEP_BYTES = 200;

  /** RE2 expands each use of a Unicode category into its ranges. */
  private static final int CATEGORY_BYTES = 8 << 10;

  private final long steps;
  private final String translated;
  private final List<Condition> conditions;

  /** The patterns, compiled on demand. */
  private final AtomicReferenceArray<Variant> compiled;

  /** The pattern for a bit mask, which has one bit for the result of each condition. */
  private record Variant(int results, Pattern pattern) {}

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

  NameExpression(String translated, List<Condition> conditions, long steps) {
    this.steps = steps;
    this.translated = translated;
    this.conditions = List.copyOf(conditions);
    this.compiled = new AtomicReferenceArray<>(Math.min(MAX_VARIANTS, 1 << conditions.size()));
  }

  private void compile() {
    conditions.forEach(condition -> condition.of().compile());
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
    NameExpression parsed = new ExpressionReader(expression).read();
    parsed.compile();
    return parsed;
  }

  /** Estimates the heap that an expression can occupy, without compiling it. */
  public static long heapBytes(String expression) {
    try {
      return new ExpressionReader(expression).read().heapBytes();
    } catch (IllegalArgumentException e) {
      return PATTERN_BYTES;
    }
  }

  private long heapBytes() {
    int categories =
        translated
                .replace(ExpressionReader.WORD, "\\p")
                .split("\\\\[pP](?!\\{(?:Nd|Z)})", -1)
                .length
            - 1;
    long pattern =
        PATTERN_BYTES
            + steps * STEP_BYTES
            + (long) categories * CATEGORY_BYTES
            + 64L * translated.length();
    return compiled.length() * pattern
        + conditions.stream().mapToLong(condition -> condition.of().heapBytes()).sum();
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
    int slot = results % compiled.length();
    Variant variant = compiled.get(slot);
    if (variant == null || variant.results() != results) {
      var filled = new StringBuilder();
      int from = 0;
      for (int i = 0; i < conditions.size(); i++) {
        int offset = conditions.get(i).offset();
        filled.append(translated, from, offset).append((results >> i & 1) == 1 ? MET : NOT_MET);
        from = offset;
      }
      filled.append(translated, from, translated.length());
      variant = new Variant(results, Pattern.compile(filled.toString()));
      compiled.set(slot, variant);
    }
    return variant.pattern();
  }
}
