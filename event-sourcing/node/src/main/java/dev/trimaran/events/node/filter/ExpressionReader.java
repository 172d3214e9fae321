package dev.trimaran.events.node.filter;

import dev.trimaran.events.node.filter.NameExpression.Condition;
import dev.trimaran.events.node.filter.NameExpression.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates a .NET regular expression to RE2 syntax, one character at a time. RE2 does not support
 * look-ahead or look-behind, so those constructs are extracted as separate conditions on the whole
 * input. Syntax errors that RE2 itself detects are not checked here.
 */
final class ExpressionReader {

  /**
   * The maximum nesting depth of groups. It is limited because RE2 processes groups recursively.
   */
  static final int MAX_DEPTH = 100;

  /**
   * The maximum number of instructions in the compiled expression. In the worst case, every input
   * character executes all of them.
   */
  static final int MAX_STEPS = 10_000;

  /** The characters that .NET's {@code \w} matches. RE2's {@code \w} matches only ASCII. */
  static final String WORD = "\\p{L}\\p{Mn}\\p{Nd}\\p{Pc}";

  /** The characters that .NET's {@code \s} matches. RE2's {@code \s} matches only ASCII. */
  private static final String SPACE = "\\f\\n\\r\\t\\v\\x{85}\\p{Z}";

  private static final Pattern COUNTED_QUANTIFIER =
      Pattern.compile("\\{(\\d{1,9})(?:(,)(\\d{0,9}))?}");
  private static final Pattern NAME = Pattern.compile("\\?(?:P?<\\w+>|'\\w+')");
  private static final Pattern FLAGS = Pattern.compile("\\?([a-zA-Z]*)(?:-([a-zA-Z]*))?([:)])");
  private static final Pattern END = Pattern.compile("(?:\\$|\\\\[zZ])(?=[|)]|\\z)");
  private static final Pattern HEX = Pattern.compile("\\\\u(\\p{XDigit}{4})");

  private final String text;
  private int offset;
  private int depth;

  ExpressionReader(String text) {
    this.text = text;
  }

  /** The part of the expression that has been translated so far. */
  private static final class Output {
    final StringBuilder text = new StringBuilder();
    final List<Condition> conditions = new ArrayList<>();
    long steps;

    void add(String piece) {
      text.append(piece);
      steps++;
    }
  }

  /** The state of the reader within one group. */
  private static final class GroupState {
    /**
     * Whether a match that reaches the current point in the expression must still be at the start
     * of the input.
     */
    boolean anchored;

    /** The flags in effect, in RE2 syntax. */
    String flags;

    boolean multiline;

    /**
     * The value that {@link #anchored} had before the most recent item. It is needed if a
     * quantifier follows that item.
     */
    boolean anchoredBefore;

    /** Whether the most recent item is a flag group or a comment, and so cannot be quantified. */
    boolean notRepeatable;

    int textBefore;
    int conditionsBefore;
    long stepsBefore;

    GroupState(boolean anchored, String flags, boolean multiline) {
      this.anchored = anchored;
      this.flags = flags;
      this.multiline = multiline;
    }

    void item(Output out) {
      notRepeatable = false;
      anchoredBefore = anchored;
      textBefore = out.text.length();
      conditionsBefore = out.conditions.size();
      stepsBefore = out.steps;
    }
  }

  NameExpression read() {
    var out = new Output();
    alternatives(out, new GroupState(false, "", false));
    if (offset < text.length()) {
      throw new IllegalArgumentException("it has a ) without a matching (");
    }
    checkSteps(out);
    return new NameExpression(out.text.toString(), out.conditions, out.steps);
  }

  private static void checkSteps(Output out) {
    if (out.steps > MAX_STEPS) {
      throw new IllegalArgumentException(
          "its quantifiers expand to more than "
              + MAX_STEPS
              + " steps; use smaller repetition counts");
    }
  }

  /**
   * Translates the alternatives up to the end of the current group. Returns true if every
   * alternative leaves the match at the start of the input.
   */
  private boolean alternatives(Output out, GroupState state) {
    boolean begin = state.anchored;
    boolean all = true;
    while (offset < text.length() && text.charAt(offset) != ')') {
      char c = text.charAt(offset);
      if (c == '|') {
        out.text.append(c);
        offset++;
        all &= state.anchored;
        state.anchored = begin;
        state.item(out);
      } else if (c == '*'
          || c == '+'
          || c == '?'
          || c == '{' && next(COUNTED_QUANTIFIER).lookingAt()) {
        repetition(out, state);
      } else {
        state.item(out);
        item(out, state, c);
      }
    }
    return all && state.anchored;
  }

  /** Returns a matcher that starts at the current offset. */
  private Matcher next(Pattern pattern) {
    return pattern.matcher(text).region(offset, text.length());
  }

  private void item(Output out, GroupState state, char c) {
    switch (c) {
      case '(' -> group(out, state);
      case '[' -> {
        characters(out);
        state.anchored = false;
      }
      case '\\' -> escape(out, state);
      case '^' -> {
        copy(out, 1);
        state.anchored |= !state.multiline;
      }
      case '$' -> copy(out, 1);
      default -> {
        copy(out, 1);
        state.anchored = false;
      }
    }
  }

  private void copy(Output out, int length) {
    int to = Math.min(text.length(), offset + length);
    out.add(text.substring(offset, to));
    offset = to;
  }

  /** Copies up to and including a delimiter, or to the end if the delimiter is missing. */
  private void copyThrough(Output out, String mark) {
    int end = text.indexOf(mark, offset);
    copy(out, end < 0 ? text.length() - offset : end + mark.length() - offset);
  }

  // ---- repetitions

  private void repetition(Output out, GroupState state) {
    if (state.notRepeatable) {
      throw new IllegalArgumentException("it has a quantifier with nothing to repeat");
    }
    long times = 1;
    Matcher counted = next(COUNTED_QUANTIFIER);
    char c = text.charAt(offset);
    if (c == '{' && counted.lookingAt()) {
      String max = counted.group(3);
      times = Long.parseLong(max == null || max.isEmpty() ? counted.group(1) : max);
      copy(out, counted.end() - offset);
    } else {
      copy(out, 1);
    }
    if (c != '?' && out.conditions.size() > state.conditionsBefore) {
      repeatedCondition(out, state, c);
    }
    if (offset < text.length() && text.charAt(offset) == '?') {
      out.text.append('?'); // a lazy quantifier
      offset++;
    }
    out.steps += Math.max(0, times - 1) * (out.steps - state.stepsBefore);
    checkSteps(out);
    state.anchored &= state.anchoredBefore;
  }

  /**
   * Handles {@code ^((?!x).)*$}, the usual way to write "does not contain x". This idiom repeats a
   * look-ahead at every character. Every other repeated look-around is rejected.
   */
  private void repeatedCondition(Output out, GroupState state, char repetition) {
    String repeated = out.text.substring(state.textBefore, out.text.length() - 1);
    Condition last = out.conditions.getLast();
    boolean contains =
        (repetition == '*' || repetition == '+')
            && (repeated.equals("(.)") || repeated.equals("(?:.)"))
            && out.conditions.size() == state.conditionsBefore + 1
            && state.anchoredBefore
            && last.kind() == Kind.BEGINS
            && !last.positive()
            && !last.of().hasConditions()
            && !state.multiline
            && next(END).lookingAt();
    if (!contains) {
      throw misplacedLookAround("a repeated group");
    }
    out.conditions.removeLast();
    out.conditions.add(new Condition(last.offset(), Kind.CONTAINS, false, last.of()));
  }

  private static IllegalArgumentException misplacedLookAround(String where) {
    return new IllegalArgumentException(
        "it has a look-around in "
            + where
            + "; a look-ahead is supported only at the start, as in ^(?!x), and a look-behind only"
            + " at the end, as in (?<!x)$");
  }

  // ---- groups

  private void group(Output out, GroupState state) {
    offset++;
    if (++depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "its groups are nested more than " + MAX_DEPTH + " levels deep");
    }
    Matcher name = next(NAME);
    if (name.lookingAt()) {
      offset = name.end();
      enclosed(out, state, "(", state.flags, state.multiline);
    } else if (text.startsWith("?=", offset) || text.startsWith("?!", offset)) {
      if (!state.anchored) {
        throw misplacedLookAround("the middle");
      }
      condition(out, state, Kind.BEGINS, 2);
    } else if (text.startsWith("?<=", offset) || text.startsWith("?<!", offset)) {
      condition(out, state, Kind.ENDS, 3);
      if (state.multiline || !next(END).lookingAt()) {
        throw misplacedLookAround("the middle");
      }
    } else if (text.startsWith("?#", offset)) {
      state.notRepeatable = true;
      offset = text.indexOf(')', offset) < 0 ? text.length() : text.indexOf(')', offset) + 1;
    } else if (text.startsWith("?>", offset) || text.startsWith("?(", offset)) {
      throw new IllegalArgumentException(
          "it has a group (" + text.substring(offset, offset + 2) + ", which is not supported");
    } else if (text.startsWith("?", offset)) {
      flags(out, state);
    } else {
      enclosed(out, state, "(", state.flags, state.multiline);
    }
    depth--;
  }

  private void enclosed(
      Output out, GroupState state, String open, String flags, boolean multiline) {
    out.add(open);
    state.anchored = alternatives(out, new GroupState(state.anchored, flags, multiline));
    close();
    out.add(")");
  }

  private void close() {
    if (offset == text.length()) {
      throw new IllegalArgumentException("it has a ( without a matching )");
    }
    offset++;
  }

  private void condition(Output out, GroupState state, Kind kind, int mark) {
    boolean positive = text.charAt(offset + mark - 1) == '=';
    offset += mark;
    var inner = new Output();
    inner.text.append(state.flags).append("(?:");
    alternatives(inner, new GroupState(kind == Kind.BEGINS, state.flags, state.multiline));
    close();
    inner.text.append(kind == Kind.ENDS ? ")\\z" : ")");
    out.steps += inner.steps;
    checkSteps(out);
    if (out.conditions.size() == NameExpression.MAX_CONDITIONS) {
      throw new IllegalArgumentException(
          "it has more than " + NameExpression.MAX_CONDITIONS + " look-arounds");
    }
    var of = new NameExpression(inner.text.toString(), inner.conditions, inner.steps);
    out.conditions.add(new Condition(out.text.length(), kind, positive, of));
  }

  private void flags(Output out, GroupState state) {
    Matcher flags = next(FLAGS);
    if (!flags.lookingAt() || flags.group(1).contains("x")) {
      throw new IllegalArgumentException(
          "it has an unknown group construct ("
              + text.substring(offset, Math.min(text.length(), offset + 3)));
    }
    offset = flags.end();
    String on = relevantFlags(flags.group(1));
    String off = relevantFlags(flags.group(2) == null ? "" : flags.group(2));
    String combined = on + (off.isEmpty() ? "" : "-" + off);
    boolean multiline = (state.multiline || on.contains("m")) && !off.contains("m");
    String newFlags = combined.isEmpty() ? state.flags : state.flags + "(?" + combined + ")";
    if (flags.group(3).equals(":")) {
      enclosed(out, state, "(?" + combined + ":", newFlags, multiline);
    } else {
      state.notRepeatable = true;
      state.flags = newFlags;
      state.multiline = multiline;
      out.text.append(combined.isEmpty() ? "" : "(?" + combined + ")");
    }
  }

  /** Removes the flags that do not affect whether an input matches. */
  private static String relevantFlags(String flags) {
    return flags.replaceAll("[nUx]", "");
  }

  // ---- characters

  private void escape(Output out, GroupState state) {
    char c = offset + 1 < text.length() ? text.charAt(offset + 1) : ' ';
    switch (c) {
      case 'A' -> {
        copy(out, 2);
        state.anchored = true;
      }
      case 'b', 'B', 'z' -> copy(out, 2);
      case 'Z' -> {
        out.add("\\z");
        offset += 2;
      }
      case 'Q' -> {
        copyThrough(out, "\\E");
        state.anchored = false;
      }
      case 'k', '1', '2', '3', '4', '5', '6', '7', '8', '9' ->
          throw new IllegalArgumentException(
              "it has the backreference \\" + c + ", which is not supported");
      default -> {
        character(out, false);
        state.anchored = false;
      }
    }
  }

  /** Translates an escaped character or a shorthand class, inside or outside brackets. */
  private void character(Output out, boolean bracketed) {
    char c = offset + 1 < text.length() ? text.charAt(offset + 1) : ' ';
    Matcher hex = next(HEX);
    String translated =
        switch (c) {
          case 'd' -> "\\p{Nd}";
          case 'D' -> "\\P{Nd}";
          case 'w' -> bracketed ? WORD : "[" + WORD + "]";
          case 's' -> bracketed ? SPACE : "[" + SPACE + "]";
          case 'W' -> bracketed ? "\\W" : "[^" + WORD + "]";
          case 'S' -> bracketed ? "\\S" : "[^" + SPACE + "]";
          case 'u' -> hex.lookingAt() ? "\\x{" + hex.group(1) + "}" : "\\u";
          default -> c < 0x80 ? "" : String.valueOf(c);
        };
    if (!translated.isEmpty()) {
      out.add(translated);
      offset = c == 'u' && hex.lookingAt() ? hex.end() : offset + 2;
    } else if (text.startsWith("{", offset + 2) && "pPx".indexOf(c) >= 0) {
      copyThrough(out, "}");
    } else {
      copy(out, 2);
    }
  }

  private void characters(Output out) {
    long steps = out.steps;
    copy(out, text.startsWith("[^", offset) ? 2 : 1);
    int begin = offset;
    while (offset < text.length() && (text.charAt(offset) != ']' || offset == begin)) {
      if (text.charAt(offset) == '\\') {
        character(out, true);
      } else if (text.startsWith("[:", offset) && text.indexOf(":]", offset) > 0) {
        copyThrough(out, ":]");
      } else if (text.startsWith("-[", offset)) {
        throw new IllegalArgumentException(
            "it uses character class subtraction with -[, which is not supported");
      } else {
        copy(out, 1);
      }
    }
    copy(out, 1);
    out.steps = steps + 1;
  }
}
