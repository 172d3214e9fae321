package dev.trimaran.cache.core.protocol.text;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Parses and formats numbers in byte arrays as Redis 7.0 does. Integer parsing is strict, as in
 * Redis's {@code string2ll} function: a minus sign is allowed, leading zeros and whitespace are
 * not, and the value must fit in 64 bits. Doubles are formatted with 17 significant digits ({@code
 * %.17g}).
 */
public final class Numbers {

  /** The maximum length of an integer: a minus sign and 19 digits. */
  public static final int MAX_DIGITS = 20;

  /** The length up to which any sequence of digits fits in a {@code long}. */
  static final int SAFE_DIGITS = 18;

  private static final int SIGNIFICANT_DIGITS = 17;
  private static final byte[] MIN_VALUE_TEXT =
      Long.toString(Long.MIN_VALUE).getBytes(StandardCharsets.US_ASCII);

  private Numbers() {}

  /** Returns whether the bytes are an integer that {@link #parse} accepts. */
  public static boolean isInteger(byte[] array, int offset, int length) {
    if (length == 0 || length > MAX_DIGITS) {
      return false;
    }
    int at = offset;
    int end = offset + length;
    boolean negative = array[at] == '-';
    if (negative) {
      at++;
    }
    if (at == end) {
      return false;
    }
    if (array[at] == '0') {
      return length == 1;
    }
    if (end - at <= SAFE_DIGITS) {
      return isDigits(array, at, end);
    }
    long value = 0;
    for (; at < end; at++) {
      int digit = array[at] - '0';
      if (digit < 0 || digit > 9) {
        return false;
      }
      if (value < (Long.MIN_VALUE + digit) / 10 || value * 10 < Long.MIN_VALUE + digit) {
        return false;
      }
      value = value * 10 - digit;
    }
    return negative || value != Long.MIN_VALUE;
  }

  static boolean isDigits(byte[] array, int from, int end) {
    for (int at = from; at < end; at++) {
      if (array[at] < '0' || array[at] > '9') {
        return false;
      }
    }
    return true;
  }

  /** Parses an integer. {@link #isInteger} must be true for the bytes. */
  public static long parse(byte[] array, int offset, int length) {
    int at = offset;
    int end = offset + length;
    boolean negative = array[at] == '-';
    if (negative) {
      at++;
    }
    long value = 0;
    for (; at < end; at++) {
      value = value * 10 - (array[at] - '0');
    }
    return negative ? value : -value;
  }

  /** Returns the number of bytes that {@link #write} produces for a value. */
  public static int digits(long value) {
    if (value == Long.MIN_VALUE) {
      return MAX_DIGITS;
    }
    long magnitude = Math.max(1, Math.abs(value));
    // 1233 / 4096 approximates log10(2). The estimate is either right or one too low.
    int estimate = (Long.SIZE - Long.numberOfLeadingZeros(magnitude)) * 1233 >>> 12;
    int digits = magnitude < Decimals.POWERS_OF_TEN[estimate] ? estimate : estimate + 1;
    return value < 0 ? digits + 1 : digits;
  }

  /**
   * Writes the decimal digits of an integer at {@code offset}. Returns the number of bytes written.
   */
  public static int write(long value, byte[] array, int offset) {
    if (value == Long.MIN_VALUE) {
      System.arraycopy(MIN_VALUE_TEXT, 0, array, offset, MIN_VALUE_TEXT.length);
      return MIN_VALUE_TEXT.length;
    }
    if (value >= 0 && value <= 9) {
      array[offset] = (byte) ('0' + value);
      return 1;
    }
    int length = digits(value);
    int first = offset;
    if (value < 0) {
      array[first++] = '-';
    }
    long rest = Math.abs(value);
    int at = offset + length;
    // Produce two digits per division, and switch to cheaper int division as soon as possible.
    while (rest > Integer.MAX_VALUE) {
      long quotient = rest / 100;
      at = pair(array, at, (int) (rest - quotient * 100));
      rest = quotient;
    }
    int small = (int) rest;
    while (at - first > 1) {
      int quotient = small / 100;
      at = pair(array, at, small - quotient * 100);
      small = quotient;
    }
    if (at > first) {
      array[first] = (byte) ('0' + small);
    }
    return length;
  }

  private static int pair(byte[] array, int end, int pair) {
    int tens = pair / 10;
    array[end - 1] = (byte) ('0' + pair - 10 * tens);
    array[end - 2] = (byte) ('0' + tens);
    return end - 2;
  }

  /** Parses a double like {@link Doubles#parse}, but returns null for invalid input. */
  public static @Nullable Double parseDouble(byte[] array, int offset, int length) {
    double value = Doubles.parse(array, offset, length);
    return Double.isNaN(value) ? null : value;
  }

  /** Formats a double like {@code %.17g}, including {@code inf} and {@code nan}. */
  public static byte[] format(double value) {
    return text(value, SIGNIFICANT_DIGITS);
  }

  /**
   * Formats a double like C's {@code %g} with the given number of significant digits, from 1 to 17.
   */
  public static String format(double value, int significant) {
    return new String(text(value, significant), StandardCharsets.US_ASCII);
  }

  private static byte[] text(double value, int significant) {
    double magnitude = Math.abs(value);
    if (magnitude >= 1e-4 && magnitude < (double) Decimals.POWERS_OF_TEN[significant - 1]) {
      return Decimals.format(
          LongDouble.of(value), significant - 1 - decimalExponent(magnitude), true);
    }
    return formatAnyMagnitude(value, significant).getBytes(StandardCharsets.US_ASCII);
  }

  /** Returns the exponent in the scientific notation of a number from 10^-4 to 10^18. */
  private static int decimalExponent(double magnitude) {
    if (magnitude >= 1) {
      return digits((long) magnitude) - 1;
    }
    // Each constant is the smallest double above its power of ten, so the comparisons are exact.
    if (magnitude >= 1e-2) {
      return magnitude >= 1e-1 ? -1 : -2;
    }
    return magnitude >= 1e-3 ? -3 : -4;
  }

  static String formatAnyMagnitude(double value, int significant) {
    if (Double.isNaN(value)) {
      return "nan";
    }
    if (Double.isInfinite(value)) {
      return value > 0 ? "inf" : "-inf";
    }
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    if (value == (long) value && Math.abs(value) < Math.pow(10, significant)) {
      return Long.toString((long) value);
    }
    BigDecimal rounded =
        new BigDecimal(value).round(new MathContext(significant, RoundingMode.HALF_EVEN));
    int exponent = rounded.precision() - rounded.scale() - 1;
    if (exponent >= -4 && exponent < significant) {
      return rounded.stripTrailingZeros().toPlainString();
    }
    BigDecimal stripped = rounded.stripTrailingZeros();
    String digitText = stripped.unscaledValue().abs().toString();
    String mantissa =
        digitText.length() == 1 ? digitText : digitText.charAt(0) + "." + digitText.substring(1);
    int size = Math.abs(exponent);
    return (value < 0 ? "-" : "")
        + mantissa
        + (exponent < 0 ? "e-" : "e+")
        + (size < 10 ? "0" : "")
        + size;
  }
}
