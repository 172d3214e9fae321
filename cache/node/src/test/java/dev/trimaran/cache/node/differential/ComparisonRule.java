package dev.trimaran.cache.node.differential;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** How two replies to the same command are compared. Errors are always compared byte for byte. */
enum ComparisonRule {
  /** The same bytes. */
  EXACT,
  /** The same items in any order. */
  SET,
  /** The same pairs (a map, or a flat array of keys and values) in any order. */
  PAIRS,
  /** The same at every depth, in any order. */
  DEEP,
  /** A cursor, and items in any order. */
  SCAN,
  /** A cursor, and pairs in any order. */
  SCANPAIRS,
  /** Complete iterations must return the same set of elements. Duplicates are allowed. */
  FOUND,
  /** An integer, or an array of integers, within a tolerance. Negative values must be equal. */
  TIME,
  /**
   * The same bytes, except that stream timestamps have a tolerance. The radix tree's node count and
   * the fields that {@link StreamReplies} removes are ignored.
   */
  STREAM,
  /** The same items, except that numbers may differ in their last digits. */
  ROUNDED,
  /** For random results: the same structure, with elements from the previous command's reply. */
  RANDOM,
  /** After a random removal, the earlier elements must remain, except for the removed elements. */
  REST,
  /** The same types and lengths. */
  SHAPE,
  /** Both servers close the connection. Under any other rule, that is a difference. */
  CLOSED,
  /** Not compared. */
  ANY;

  private static final long TOLERANCE = 4_000;

  static ComparisonRule named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT));
  }

  /** Returns whether two replies match, without considering earlier replies. */
  boolean agree(Answer left, Answer right) {
    if (this == CLOSED || left.lost() || right.lost()) {
      return this == CLOSED && left == Answer.CLOSED && right == Answer.CLOSED;
    }
    if (this == ANY) {
      return true;
    }
    if (left.error() || right.error() || this == EXACT) {
      return left.rawText().equals(right.rawText());
    }
    if (this == TIME) {
      List<Answer> times = left.items();
      return times.isEmpty()
          ? near(left, right)
          : shape(left).equals(shape(right))
              && IntStream.range(0, times.size())
                  .allMatch(i -> near(times.get(i), right.items().get(i)));
    }
    if (this == ROUNDED) {
      List<String> one = left.leaves();
      List<String> other = right.leaves();
      return shape(left).equals(shape(right))
          && IntStream.range(0, one.size()).allMatch(i -> isClose(one.get(i), other.get(i)));
    }
    if (this == STREAM) {
      return sameButForTimes(StreamReplies.comparable(left), StreamReplies.comparable(right));
    }
    return form(left).equals(form(right));
  }

  private static boolean isClose(String one, String other) {
    String number = "\\d+(\\.\\d+)?(e-\\d+)?";
    return one.equals(other)
        || (one.matches(number)
            && other.matches(number)
            && Math.abs(Double.parseDouble(one) / Double.parseDouble(other) - 1) < 1e-13);
  }

  private static boolean near(Answer left, Answer right) {
    if (left.type() != ':' || right.type() != ':') {
      return left.rawText().equals(right.rawText());
    }
    long a = Long.parseLong(left.string());
    long b = Long.parseLong(right.string());
    return a == b || (a >= 0 && b >= 0 && Math.abs(a - b) <= TOLERANCE);
  }

  /** A time value follows its field name, or is the second-to-last number of a pending entry. */
  private static boolean sameButForTimes(Answer left, Answer right) {
    List<Answer> items = left.items();
    if (items.isEmpty() || left.type() != right.type() || items.size() != right.items().size()) {
      return left.rawText().equals(right.rawText());
    }
    boolean isPending = items.getFirst().string().matches("\\d+-\\d+");
    for (int i = 0; i < items.size(); i++) {
      String name = i == 0 ? "" : items.get(i - 1).string();
      Answer one = items.get(i);
      Answer other = right.items().get(i);
      boolean isTime = name.matches("idle|seen-time") || (isPending && i == items.size() - 2);
      if (!name.equals("radix-tree-nodes")
          && !(isTime ? near(one, other) : sameButForTimes(one, other))) {
        return false;
      }
    }
    return true;
  }

  /** Returns a canonical form, which is equal for matching replies. */
  String form(Answer answer) {
    if (!answer.aggregate()) {
      return this == RANDOM || this == SHAPE ? shape(answer) : answer.rawText();
    }
    return switch (this) {
      case EXACT, TIME, STREAM, ROUNDED, CLOSED, ANY -> answer.rawText();
      case SET -> answer.type() + sorted(raws(answer));
      case PAIRS -> answer.type() + sorted(pairs(answer));
      case DEEP -> deep(answer);
      case SCAN, SCANPAIRS -> scan(answer);
      case FOUND -> new TreeSet<>(raws(answer)).toString();
      case RANDOM, REST, SHAPE -> shape(answer);
    };
  }

  private String scan(Answer answer) {
    if (answer.items().size() != 2) {
      return answer.rawText();
    }
    ComparisonRule inner = this == SCAN ? SET : PAIRS;
    return answer.items().get(0).rawText() + inner.form(answer.items().get(1));
  }

  private static List<String> raws(Answer answer) {
    return new ArrayList<>(answer.items().stream().map(Answer::rawText).toList());
  }

  private static List<String> pairs(Answer answer) {
    List<Answer> items = answer.items();
    if (items.stream().allMatch(Answer::aggregate)) {
      return raws(answer);
    }
    List<String> pairs = new ArrayList<>();
    for (int i = 0; i < items.size(); i += 2) {
      pairs.add(items.get(i).rawText() + (i + 1 < items.size() ? items.get(i + 1).rawText() : ""));
    }
    return pairs;
  }

  private static String sorted(List<String> texts) {
    Collections.sort(texts);
    return texts.size() + texts.toString();
  }

  private static String deep(Answer answer) {
    if (!answer.aggregate()) {
      return answer.rawText();
    }
    return answer.type()
        + sorted(answer.items().stream().map(ComparisonRule::deep).collect(Collectors.toList()));
  }

  private static String shape(Answer answer) {
    if (!answer.aggregate()) {
      return answer.rawText().startsWith("$-1") ? "nil" : String.valueOf(answer.type());
    }
    return answer.type()
        + answer.items().stream()
            .map(ComparisonRule::shape)
            .collect(Collectors.joining(",", "[", "]"));
  }

  /**
   * Whether a server's latest reply is consistent with its earlier replies.
   *
   * @param answers the server's replies so far in this step
   */
  boolean consistent(List<Answer> answers) {
    Answer last = answers.get(answers.size() - 1);
    if (last.error() || last.type() == '+' || answers.size() < 2) {
      return true;
    }
    Answer before = answers.get(answers.size() - 2);
    if (this == RANDOM) {
      Set<String> possible = Set.copyOf(before.leaves());
      return last.rawText().startsWith("$-1")
          || last.rawText().equals("_\r\n")
          || possible.containsAll(last.leaves());
    }
    if (this != REST || answers.size() < 3) {
      return true;
    }
    Map<String, Integer> counts = new HashMap<>();
    answers.get(answers.size() - 3).leaves().forEach(leaf -> counts.merge(leaf, 1, Integer::sum));
    if (!before.error() && !before.rawText().matches("(?s)(\\$-1|_).*")) {
      before.leaves().forEach(leaf -> counts.merge(leaf, -1, Integer::sum));
    }
    last.leaves().forEach(leaf -> counts.merge(leaf, -1, Integer::sum));
    return counts.values().stream().allMatch(count -> count == 0);
  }
}
