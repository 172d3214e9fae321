package dev.trimaran.cache.core.commands.sort;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.Arrays;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * An element of a {@code SORT} command, together with its weight: the value by which the element is
 * ordered.
 *
 * @param number the weight for a numeric sort
 * @param text the weight for a lexicographic sort, or null if the {@code BY} pattern found no
 *     value; null sorts first
 */
record WeightedElement(byte[] element, double number, byte @Nullable [] text) {

  private static final CommandException NOT_A_NUMBER =
      new CommandException("ERR One or more scores can't be converted into double");

  /**
   * Orders by numeric weight. Ties are broken by the elements' bytes, so that the order is
   * deterministic.
   */
  static final Comparator<WeightedElement> BY_NUMBER =
      (one, other) ->
          one.number == other.number
              ? Arrays.compareUnsigned(one.element, other.element)
              : Double.compare(one.number, other.number);

  /** Orders by the bytes of the weight. */
  static final Comparator<WeightedElement> BY_TEXT =
      (one, other) -> Arrays.compareUnsigned(one.text, other.text);

  /**
   * Pairs an element with its weight. For a numeric sort, the weight is parsed, and a missing
   * weight counts as 0.
   */
  static WeightedElement of(byte[] element, byte @Nullable [] weight, boolean alpha) {
    if (alpha || weight == null) {
      return new WeightedElement(element, 0, weight);
    }
    return new WeightedElement(element, parseWeight(weight), weight);
  }

  /**
   * Parses a weight like C's {@code strtod}: leading whitespace is skipped, a zero byte ends the
   * text, and empty text is 0.
   */
  private static double parseWeight(byte[] weight) {
    int end = SortRequest.indexOf(weight, (byte) 0);
    end = end < 0 ? weight.length : end;
    if (end == 0) {
      return 0;
    }
    int from = 0;
    while (from < end && isBlank(weight[from])) {
      from++;
    }
    Double number = Numbers.parseDouble(weight, from, end - from);
    if (number == null) {
      throw NOT_A_NUMBER;
    }
    return number + 0.0; // Turns -0 into 0, so that the two compare as equal.
  }

  private static boolean isBlank(byte one) {
    return one == ' ' || (one >= '\t' && one <= '\r');
  }
}
