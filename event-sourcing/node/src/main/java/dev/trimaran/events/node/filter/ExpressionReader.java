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
  private static final String WORD = "\\p{L}\\p{Mn}\\p{Nd}\\p{Pc}";

  /** The characters that .NET's {@code \s} matches. RE2's {@code \s} matches only ASCII. */
  private static final String SPACE = "\\f\\n\\r\\t\\v\\x{85}\\p{Z}";

  private static final Pattern TIMES = Pattern.compile("\\{(\\d{1,9})(?:(,)(\\d{0,9}))?}");
  private static final Pattern NAME = Pattern.compile("\\?(?:P?<\\w+>|'\\w+')");
  private static final Pattern FLAGS = Pattern.compile("\\?([a-zA-Z]*)(?:-([a-zA-Z]*))?([:)])");
  private static final Pattern END = Pattern.compile("(?:\\$|\\\\[zZ])(?=[|)]|\\z)");
  private static final Pattern HEX = Pattern.compile("\\\\u(\\p{XDigit}{4})");

  private final String text;
  private int at;
  private int depth;

  ExpressionReader(String text) {
    this.text = text;
  }

  /** The translated expression so far. */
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
    /** Whether the current point in the expression can match only at the start of the input. */
    boolean first;

    /** The flags in effect, in RE2 syntax. */
    String flags;

    boolean multiline;

    /**
     * The value that {@link #first} had before the most recent item. A quantifier applies to that
     * item.
     */
    boolean firstBefore;

    /** Whether the most recent item is a flag group or a comment, and so cannot be quantified. */
    boolean notRepeatable;

    int textBefore;
    int conditionsBefore;
    long stepsBefore;

    GroupState(boolean first, String flags, boolean multiline) {
      this.first = first;
      this.flags = flags;
      this.multiline = multiline;
    }

    void item(Output out) {
      notRepeatable = false;
      firstBefore = first;
      textBefore = out.text.length();
      conditionsBefore = out.conditions.size();
      stepsBefore = out.steps;
    }
  }

  NameExpression read() {
    var out = new Output();
    alternatives(out, new GroupState(false, "", false));
    if (at < text.length()) {
      throw new IllegalArgumentException("it has a ) without a matching (");
    }
    checkSteps(out);
    return new NameExpression(out.text.toString(), out.conditions);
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
   * Reads to the end of a group. Returns whether, after every alternative, the match is still
   * anchored at the start of the input.
   */
  private boolean alternatives(Output out, GroupState state) {
    boolean begin = state.first;
    boolean all = true;
    while (at < text.length() && text.charAt(at) != ')') {
      char c = text.charAt(at);
      if (c == '|') {
        out.text.append(c);
        at++;
        all &= state.first;
        state.first = begin;
        state.item(out);
      } else if (c == '*' || c == '+' || c == '?' || c == '{' && next(TIMES).lookingAt()) {
        repetition(out, state);
      } else {
        state.item(out);
        item(out, state, c);
      }
    }
    return all && state.first;
  }

  /** Returns a matcher that starts at the current offset. */
  private Matcher next(Pattern pattern) {
    return pattern.matcher(text).region(at, text.length());
  }

  private void item(Output out, GroupState state, char c) {
    switch (c) {
      case '(' -> group(out, state);
      case '[' -> {
        characters(out);
        state.first = false;
      }
      case '\\' -> escape(out, state);
      case '^' -> {
        copy(out, 1);
        state.first |= !state.multiline;
      }
      case '$' -> copy(out, 1);
      default -> {
        copy(out, 1);
        state.first = false;
      }
    }
  }

  private void copy(Output out, int length) {
    int to = Math.min(text.length(), at + length);
    out.add(text.substring(at, to));
    at = to;
  }

  /** Copies up to and including a delimiter, or to the end if the delimiter is missing. */
  private void copyThrough(Output out, String mark) {
    int end = text.indexOf(mark, at);
    copy(out, end < 0 ? text.length() - at : end + mark.length() - at);
  }

  // ---- repetitions

  private void repetition(Output out, GroupState state) {
    if (state.notRepeatable) {
      throw new IllegalArgumentException("it has a quantifier with nothing to repeat");
    }
    long times = 1;
    Matcher counted = next(TIMES);
    char c = text.charAt(at);
    if (c == '{' && counted.lookingAt()) {
      String max = counted.group(3);
      times = Long.parseLong(max == null || max.isEmpty() ? counted.group(1) : max);
      copy(out, counted.end() - at);
    } else {
      copy(out, 1);
    }
    if (c != '?' && out.conditions.size() > state.conditionsBefore) {
      repeatedCondition(out, state, c);
    }
    if (at < text.length() && text.charAt(at) == '?') {
      out.text.append('?'); // a lazy quantifier
      at++;
    }
    out.steps += Math.max(0, times - 1) * (out.steps - state.stepsBefore);
    checkSteps(out);
    state.first &= state.firstBefore;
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
            && state.firstBefore
            && last.kind() == Kind.BEGINS
            && !last.wanted()
            && !last.of().hasConditions()
            && !state.multiline
            && next(END).lookingAt();
    if (!contains) {
      throw misplacedLookAround("a repeated group");
    }
    out.conditions.removeLast();
    out.conditions.add(new Condition(last.at(), Kind.CONTAINS, false, last.of()));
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
    at++;
    if (++depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "its groups are nested more than " + MAX_DEPTH + " levels deep");
    }
    Matcher name = next(NAME);
    if (name.lookingAt()) {
      at = name.end();
      enclosed(out, state, "(", state.flags, state.multiline);
    } else if (text.startsWith("?=", at) || text.startsWith("?!", at)) {
      if (!state.first) {
        throw misplacedLookAround("the middle");
      }
      condition(out, state, Kind.BEGINS, 2);
    } else if (text.startsWith("?<=", at) || text.startsWith("?<!", at)) {
      condition(out, state, Kind.ENDS, 3);
      if (state.multiline || !next(END).lookingAt()) {
        throw misplacedLookAround("the middle");
      }
    } else if (text.startsWith("?#", at)) {
      state.notRepeatable = true;
      at = text.indexOf(')', at) < 0 ? text.length() : text.indexOf(')', at) + 1;
    } else if (text.startsWith("?>", at) || text.startsWith("?(", at)) {
      throw new IllegalArgumentException(
          "it has a group (" + text.substring(at, at + 2) + ", which is not supported");
    } else if (text.startsWith("?", at)) {
      flags(out, state);
    } else {
      enclosed(out, state, "(", state.flags, state.multiline);
    }
    depth--;
  }

  private void enclosed(
      Output out, GroupState state, String open, String flags, boolean multiline) {
    out.add(open);
    state.first = alternatives(out, new GroupState(state.first, flags, multiline));
    close();
    out.add(")");
  }

  private void close() {
    if (at == text.length()) {
      throw new IllegalArgumentException("it has a ( without a matching )");
    }
    at++;
  }

  private void condition(Output out, GroupState state, Kind kind, int mark) {
    boolean wanted = text.charAt(at + mark - 1) == '=';
    at += mark;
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
    var of = new NameExpression(inner.text.toString(), inner.conditions);
    out.conditions.add(new Condition(out.text.length(), kind, wanted, of));
  }

  private void flags(Output out, GroupState state) {
    Matcher flags = next(FLAGS);
    if (!flags.lookingAt() || flags.group(1).contains("x")) {
      throw new IllegalArgumentException(
          "it has an unknown group construct ("
              + text.substring(at, Math.min(text.length(), at + 3)));
    }
    at = flags.end();
    String on = known(flags.group(1));
    String off = known(flags.group(2) == null ? "" : flags.group(2));
    String both = on + (off.isEmpty() ? "" : "-" + off);
    boolean multiline = (state.multiline || on.contains("m")) && !off.contains("m");
    String now = both.isEmpty() ? state.flags : state.flags + "(?" + both + ")";
    if (flags.group(3).equals(":")) {
      enclosed(out, state, "(?" + both + ":", now, multiline);
    } else {
      state.notRepeatable = true;
      state.flags = now;
      state.multiline = multiline;
      out.text.append(both.isEmpty() ? "" : "(?" + both + ")");
    }
  }

  /** Removes the flags that do not affect whether an input matches. */
  private static String known(String flags) {
    return flags.replaceAll("[nUx]", "");
  }

  // ---- characters

  private void escape(Output out, GroupState state) {
    char c = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
    switch (c) {
      case 'A' -> {
        copy(out, 2);
        state.first = true;
      }
      case 'b', 'B', 'z' -> copy(out, 2);
      case 'Z' -> {
        out.add("\\z");
        at += 2;
      }
      case 'Q' -> {
        copyThrough(out, "\\E");
        state.first = false;
      }
      case 'k', '1', '2', '3', '4', '5', '6', '7', '8', '9' ->
          throw new IllegalArgumentException(
              "it has the backreference \\" + c + ", which is not supported");
      default -> {
        character(out, false);
        state.first = false;
      }
    }
  }

  /** Translates an escaped character or a shorthand class, inside or outside brackets. */
  private void character(Output out, boolean bracketed) {
    char c = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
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
      at = c == 'u' && hex.lookingAt() ? hex.end() : at + 2;
    } else if (text.startsWith("{", at + 2) && "pPx".indexOf(c) >= 0) {
      copyThrough(out, "}");
    } else {
      copy(out, 2);
    }
  }

  private void characters(Output out) {
    long steps = out.steps;
    copy(out, text.startsWith("[^", at) ? 2 : 1);
    int begin = at;
    while (at < text.length() && (text.charAt(at) != ']' || at == begin)) {
      if (text.charAt(at) == '\\') {
        character(out, true);
      } else if (text.startsWith("[:", at) && text.indexOf(":]", at) > 0) {
        copyThrough(out, ":]");
      } else if (text.startsWith("-[", at)) {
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
