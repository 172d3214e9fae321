package dev.trimaran.events.testkit;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Objects;

/** Compares two lists and describes their differences. */
final class Difference {

  private Difference() {}

  /**
   * Throws an {@link AssertionError} if the lists differ. The message starts with {@code
   * description}.
   */
  static void check(String description, List<?> expected, List<?> actual) {
    if (!expected.equals(actual)) {
      throw new AssertionError(
          description
              + "then (- expected but missing, + happened but not expected)"
              + formatDiff(expected, actual));
    }
  }

  /**
   * Formats a diff with one line per value. Missing values are marked with {@code -} and unexpected
   * values with {@code +}. The longest common subsequence of the two lists is left unmarked.
   */
  private static String formatDiff(List<?> expected, List<?> actual) {
    int[][] commonLengths = commonLengths(expected, actual);
    var text = new StringBuilder();
    int i = 0;
    int j = 0;
    while (i < expected.size() || j < actual.size()) {
      boolean both = i < expected.size() && j < actual.size();
      if (both && expected.get(i).equals(actual.get(j))) {
        text.append("\n    ").append(expected.get(i++));
        j++;
      } else if (both && commonLengths[i + 1][j + 1] == commonLengths[i][j]) {
        text.append(describeChange(expected.get(i++), actual.get(j++)));
      } else if (j == actual.size()
          || (both && commonLengths[i + 1][j] >= commonLengths[i][j + 1])) {
        text.append("\n  - ").append(expected.get(i++));
      } else {
        text.append("\n  + ").append(actual.get(j++));
      }
    }
    return text.toString();
  }

  /** Computes the length of the longest common subsequence for every pair of suffixes. */
  private static int[][] commonLengths(List<?> expected, List<?> actual) {
    int[][] commonLengths = new int[expected.size() + 1][actual.size() + 1];
    for (int i = expected.size() - 1; i >= 0; i--) {
      for (int j = actual.size() - 1; j >= 0; j--) {
        commonLengths[i][j] =
            expected.get(i).equals(actual.get(j))
                ? commonLengths[i + 1][j + 1] + 1
                : Math.max(commonLengths[i + 1][j], commonLengths[i][j + 1]);
      }
    }
    return commonLengths;
  }

  /**
   * Describes two different values at the same index. If both are instances of the same record
   * class, also lists the components that differ.
   */
  private static String describeChange(Object expected, Object actual) {
    var text = new StringBuilder("\n  - " + expected + "\n  + " + actual);
    if (expected.getClass().equals(actual.getClass()) && expected.getClass().isRecord()) {
      for (RecordComponent component : expected.getClass().getRecordComponents()) {
        Object wanted = value(component, expected);
        Object got = value(component, actual);
        if (!Objects.equals(wanted, got)) {
          text.append(
              "\n      %s: expected %s, was %s".formatted(component.getName(), wanted, got));
        }
      }
    }
    return text.toString();
  }

  private static Object value(RecordComponent component, Object record) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(record);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("a component of a record cannot be read: " + component, e);
    }
  }
}
