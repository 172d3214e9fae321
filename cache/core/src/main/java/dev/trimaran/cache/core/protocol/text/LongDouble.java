package dev.trimaran.cache.core.protocol.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Emulates C's {@code long double} arithmetic on x86, which Redis uses for {@code INCRBYFLOAT} and
 * {@code HINCRBYFLOAT}. That type has a 64-bit mantissa and a 15-bit exponent, and rounds to
 * nearest with ties to even. This class represents each {@code long double} by a {@link BigDecimal}
 * with exactly the same value.
 */
public final class LongDouble {

  private static final int MANTISSA_BITS = 64;
  private static final int MAX_EXPONENT = 16384;
  private static final int MAX_DIGITS = 4933;
  private static final int MAX_FRACTION = 4951;
  private static final int MAX_LENGTH = 5 * 1024;
  private static final int PRINTED_DECIMALS = 17;
  private static final BigInteger TWO = BigInteger.TWO;

  private LongDouble() {}

  /** Returns whether the bytes spell infinity, such as {@code inf}. */
  public static boolean isInfinite(byte[] array, int offset, int length) {
    return length <= 9 && Double.isInfinite(Doubles.parse(array, offset, length));
  }

  /** Parses a number. Returns null if the text is invalid or out of range. */
  public static @Nullable BigDecimal parse(byte[] array, int offset, int length) {
    if (length == 0 || length >= MAX_LENGTH) {
      return null;
    }
    if (Double.isNaN(Doubles.parseWide(array, offset, length))) {
      return null;
    }
    String text = new String(array, offset, length, StandardCharsets.ISO_8859_1);
    if (isInfinite(array, offset, length)) {
      return null;
    }
    try {
      BigDecimal exact =
          text.indexOf('x') >= 0 || text.indexOf('X') >= 0 ? parseHex(text) : parseDecimal(text);
      return exact == null ? null : round(exact);
    } catch (NumberFormatException e) {
      return null;
    }
  }

  private static @Nullable BigDecimal parseDecimal(String text) {
    BigDecimal exact = new BigDecimal(text);
    long digits = (long) exact.precision() - exact.scale();
    boolean inRange = digits <= MAX_DIGITS && digits >= -MAX_FRACTION;
    return exact.signum() == 0 || inRange ? exact : null;
  }

  private static @Nullable BigDecimal parseHex(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    boolean negative = lower.charAt(0) == '-';
    int from = negative || lower.charAt(0) == '+' ? 3 : 2;
    int mark = lower.indexOf('p');
    if (lower.indexOf("0x") != from - 2 || (mark >= 0 && mark < from)) {
      return null;
    }
    String digits = lower.substring(from, mark < 0 ? lower.length() : mark);
    if (!digits.chars().allMatch(c -> c == '.' || Character.digit(c, 16) >= 0)) {
      return null;
    }
    int point = digits.indexOf('.');
    int fraction = point < 0 ? 0 : digits.length() - point - 1;
    long exponent = (mark < 0 ? 0 : Integer.parseInt(lower.substring(mark + 1))) - 4L * fraction;
    if (Math.abs(exponent) > 2 * MAX_EXPONENT) {
      return null;
    }
    if (digits.lastIndexOf('.') != point) {
      return null;
    }
    BigInteger mantissa = new BigInteger(digits.replace(".", ""), 16);
    BigDecimal value = power(new BigDecimal(mantissa), (int) exponent);
    return negative ? value.negate() : value;
  }

  /** Returns the rounded sum, or null if it overflows. */
  public static @Nullable BigDecimal add(BigDecimal one, BigDecimal other) {
    return round(one.add(other));
  }

  /** Formats a number like {@code %.17Lf}, with trailing zeros removed. */
  public static byte[] text(BigDecimal number) {
    BigDecimal rounded = number.setScale(PRINTED_DECIMALS, RoundingMode.HALF_EVEN);
    String text = rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Rounds to the nearest number with a 64-bit mantissa. Returns null on overflow. */
  private static @Nullable BigDecimal round(BigDecimal exact) {
    if (exact.signum() == 0) {
      return BigDecimal.ZERO;
    }
    BigInteger numerator = exact.unscaledValue().abs();
    BigInteger denominator = BigInteger.ONE;
    if (exact.scale() > 0) {
      denominator = BigInteger.TEN.pow(exact.scale());
    } else {
      numerator = numerator.multiply(BigInteger.TEN.pow(-exact.scale()));
    }
    int exponent = numerator.bitLength() - denominator.bitLength() - MANTISSA_BITS;
    BigInteger mantissa = quotient(numerator, denominator, exponent);
    if (mantissa.bitLength() > MANTISSA_BITS) {
      exponent++;
      mantissa = quotient(numerator, denominator, exponent);
    }
    if (mantissa.bitLength() + exponent > MAX_EXPONENT) {
      return null;
    }
    BigDecimal value = power(new BigDecimal(mantissa), exponent);
    return exact.signum() < 0 ? value.negate() : value;
  }

  /**
   * Returns {@code numerator / denominator / 2^exponent}, rounded to the nearest integer with ties
   * to even.
   */
  private static BigInteger quotient(BigInteger numerator, BigInteger denominator, int exponent) {
    BigInteger scaledNumerator = exponent < 0 ? numerator.shiftLeft(-exponent) : numerator;
    BigInteger scaledDenominator = exponent > 0 ? denominator.shiftLeft(exponent) : denominator;
    BigInteger[] parts = scaledNumerator.divideAndRemainder(scaledDenominator);
    int half = parts[1].multiply(TWO).compareTo(scaledDenominator);
    boolean up = half > 0 || half == 0 && parts[0].testBit(0);
    return up ? parts[0].add(BigInteger.ONE) : parts[0];
  }

  private static BigDecimal power(BigDecimal value, int exponent) {
    return exponent >= 0
        ? value.multiply(new BigDecimal(BigInteger.ONE.shiftLeft(exponent)))
        : value.divide(new BigDecimal(BigInteger.ONE.shiftLeft(-exponent)));
  }
}
