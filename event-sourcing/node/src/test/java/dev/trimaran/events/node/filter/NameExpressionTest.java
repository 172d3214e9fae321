package dev.trimaran.events.node.filter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Seeds;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NameExpressionTest {

  private static final List<String> NAMES =
      List.of(
          "",
          "$metadata",
          "$>",
          "PersistentConfig1",
          "PersistentConfig",
          "Result",
          "Results",
          "OrderPlaced",
          "order-placed-v2",
          "Bestellung-ausgeführt",
          "注文確定",
          "stats-cpu",
          "a test",
          "x");

  private static boolean found(String expression, String name) {
    return Pattern.compile(expression, Pattern.UNICODE_CHARACTER_CLASS).matcher(name).find();
  }

  /**
   * The JDK's regex engine is the reference: it behaves like .NET's here, but its time is
   * unbounded.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "^(?!(\\$.+$|PersistentConfig\\d+$|Result$))",
        "^(?!(\\$.+$))",
        "^\\$.+|PersistentConfig\\d+$",
        "^[^\\$].*",
        "^[^$].*",
        "^(?!\\$)",
        "^(?!\\$|stats-).*$",
        "\\A(?!\\$)(?!stats)\\w+",
        "^(?=.*placed)(?!.*v1).*$",
        "^(?=Order)",
        "^((?!placed).)*$",
        "^(?:(?!o).)+$",
        "^(?!.*(?:cpu|v2)$)",
        "^(?:(?!\\$)Order|x)",
        "^(?!(?=P)PersistentConfig\\d)",
        "(?i)^(?!ORDER).*D$",
        "^(?i:(?!ORDER).*D)$",
        "^(?!order)(?i)ORDER",
        ".*(?<!Placed)$",
        "(?<=-v\\d)$",
        "^(?!\\$).*(?<!\\d)$",
        "^\\w+$",
        "^[\\w-]+$",
        "^\\W",
        "[^\\s\\S]",
        "\\u006frder",
        "(?<kind>Order|Result)(s?)$",
        "^OrderPlaced$|^Result$",
        "^.{0,6}$",
        "s{1}-",
        "[]a]",
        "[a\\]]x?",
        "\\bv2\\b",
        "\\p{Lu}\\w*\\p{Lu}",
        "^(?!$)",
        "^(?!a)?a",
        ""
      })
  void matchesNamesLikeTheReferenceRegexEngine(String expression) {
    NameExpression read = NameExpression.of(expression);
    for (String name : NAMES) {
      assertThat(read.test(name)).as(name).isEqualTo(found(expression, name));
    }
  }

  @Test
  void emptyIterationsAndUnboundedLookBehindsAreMatched() {
    assertThat(NameExpression.of("(^.*){2}$").test("a")).isTrue();
    assertThat(NameExpression.of("(?<!.*a+)$").test("a")).isFalse();
  }

  /**
   * Returns an expression that is equivalent for names of up to four characters. The JDK matches
   * {@code (?<!.*a+)$} and {@code (^.*){2}$} incorrectly, so the result has only bounded
   * quantifiers and writes a group twice instead of repeating it with {@code {2}}.
   */
  private static String withoutJdkBugs(String expression) {
    int end = expression.indexOf("){2}");
    if (end < 0) {
      return expression.replace("*", "{0,4}").replace("+", "{1,4}");
    }
    int start = end;
    for (int depth = 1; depth > 0; ) {
      char c = expression.charAt(--start);
      depth += c == ')' ? 1 : c == '(' ? -1 : 0;
    }
    String group = expression.substring(start, end + 1);
    String rest = expression.substring(end).replaceFirst("\\)\\{2}\\??", "");
    return withoutJdkBugs(expression.substring(0, start) + group + group + rest);
  }

  static LongStream seeds() {
    return Seeds.range(1);
  }

  /** A random expression must either match correctly or be rejected with a reason. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  @Tag("slow")
  void acceptedRandomExpressionsAgreeWithTheReferenceEngine(long seed) {
    List<String> pieces =
        List.of(
            "^", "$", "(?!", "(?=", "(?<!", "(?<=", "(", "(?:", ")", ")", ")", "|", "*", "?", "+",
            "a", "b", ".", "[ab]", "\\w", "{2}");

    var random = new Random(seed);
    int taken = 0;
    for (int i = 0; i < 50_000; i++) {
      var built = new StringBuilder(random.nextBoolean() ? "^" : "");
      for (int n = random.nextInt(12); n >= 0; n--) {
        built.append(pieces.get(random.nextInt(pieces.size())));
      }
      String expression = built.toString();
      NameExpression read;
      try {
        Pattern.compile(expression);
        read = NameExpression.of(expression);
      } catch (IllegalArgumentException e) {
        assertThat(e).hasMessageMatching("(?s).+");
        continue;
      }
      String reference = withoutJdkBugs(expression);
      taken += read.hasConditions() ? 1 : 0;
      for (String name : List.of("", "a", "b", "ab", "ba", "aab", "bba", "Ab", "abab")) {
        assertThat(read.test(name))
            .as("seed %d: %s in '%s'", seed, expression, name)
            .isEqualTo(found(reference, name));
      }
    }
    assertThat(taken).as("with look-around; seed %d", seed).isGreaterThan(50);
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "a(?!b), a look-ahead is supported only at the start",
        "^a(?!b), a look-ahead is supported only at the start",
        "^((?!b)a)*$, a repeated group",
        "(?m)^(?!b), a look-ahead is supported only at the start",
        "(?<!a)b, a look-behind only at the end",
        "(a)\\1, backreference",
        "(?>a), not supported",
        "[a-z-[aeiou]], class subtraction",
        "(?x)a, unknown",
        "(a, without a matching )",
        "a), without a matching (",
        "a**, repe",
        "b(?i){2}, nothing to repeat",
        "^((?!a)b)(?#x)*, nothing to repeat",
        "[a, missing",
        "\\q, escape"
      })
  void rejectsUnsupportedExpressionsWithTheReason(String expression, String reason) {
    assertThatThrownBy(() -> NameExpression.of(expression))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void avoidsCatastrophicBacktrackingAndRejectsHugeExpressions() {
    String name = "a".repeat(50_000) + "!";
    assertThat(NameExpression.of("(a+)+$").test(name)).isFalse();
    assertThat(NameExpression.of("^(?!(a+)+$)").test(name)).isTrue();
    for (String large :
        List.of(
            "(a{1000}){1000}",
            "((a{99}){99}){99}",
            "^(?!(a{1000}){1000})",
            "(?:".repeat(1_000) + ")".repeat(1_000),
            "^" + "(?!a)".repeat(100))) {
      assertThatThrownBy(() -> NameExpression.of(large)).hasMessageContaining("more than");
    }
  }
}
