package dev.trimaran.cache.core.protocol.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Emulates C's {@code long double} arithmetic on x86, which Redis uses for {@code INCRBYFLOAT} and
 * {@code HINCRBYFLOAT}. That type has a 64-bit mantissa and a 15-bit exponent, and rounds to
 * nearest with ties to even. The value is {@code mantissa * 2^exponent}.
 *
 * @param mantissa an unsigned number whose highest bit is set, or 0
 */
public record LongDouble(boolean negative, long mantissa, int exponent) {

  public static final LongDouble ZERO = normalize(false, 0, 0, 0);

  private static final long HIGHEST_BIT = 1L << 63;

  /** The number of mantissa bits that a {@code double} lacks. */
  private static final int EXTRA_BITS = Long.SIZE - Double.PRECISION;

  private static final int MANTISSA_BITS = 64;
  private static final int MAX_EXPONENT = 16384;
  private static final int MAX_DIGITS = 4933;
  private static final int MAX_FRACTION = 4951;
  private static final int MAX_LENGTH = 5 * 1024;
  private static final int PRINTED_DECIMALS = 17;
  private static final BigInteger TWO = BigInteger.TWO;

  /** The largest finite number. */
  public static final LongDouble MAX = new LongDouble(false, -1, MAX_EXPONENT - MANTISSA_BITS);

  /** A bound above all finite numbers. No calculation or parsed text results in it. */
  public static final LongDouble INFINITY = new LongDouble(false, HIGHEST_BIT, MAX_EXPONENT);

  /** Converts a finite double, which is always exact. */
  public static LongDouble of(double value) {
    long bits = Double.doubleToRawLongBits(value);
    int exponent = Math.getExponent(value);
    // A subnormal number has no implicit leading bit.
    long mantissa =
        exponent < Double.MIN_EXPONENT
            ? bits << (EXTRA_BITS + 1)
            : bits << EXTRA_BITS | HIGHEST_BIT;
    return normalize(bits < 0, mantissa, 0, exponent - (MANTISSA_BITS - 1));
  }

  /** Returns whether the bytes spell infinity, such as {@code inf}. */
  public static boolean isInfinite(byte[] array, int offset, int length) {
    return length <= 9 && Double.isInfinite(Doubles.parse(array, offset, length));
  }

  /** Parses a number. Returns null if the text is invalid or out of range. */
  public static @Nullable LongDouble parse(byte[] array, int offset, int length) {
    LongDouble plain = parsePlain(array, offset, length);
    if (plain != null) {
      return plain;
    }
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

  /**
   * Parses a number with at most 18 digits on each side of the point, and without an exponent.
   * Returns null for any other text.
   */
  static @Nullable LongDouble parsePlain(byte[] array, int offset, int length) {
    boolean negative = length > 0 && array[offset] == '-';
    int start = negative ? offset + 1 : offset;
    int end = offset + length;
    int point = start;
    while (point < end && point - start <= Numbers.SAFE_DIGITS && array[point] != '.') {
      point++;
    }
    int places = Math.max(0, end - point - 1);
    if (point == start
        || Math.max(point - start, places) > Numbers.SAFE_DIGITS
        || !Numbers.isDigits(array, start, point)
        || !Numbers.isDigits(array, end - places, end)) {
      return null;
    }
    long fraction = places == 0 ? 0 : Numbers.parse(array, point + 1, places);
    return divide(
        negative,
        Numbers.parse(array, start, point - start),
        fraction,
        Decimals.POWERS_OF_TEN[places]);
  }

  /** Rounds {@code whole + numerator / denominator}, by long division of the proper fraction. */
  private static LongDouble divide(boolean negative, long whole, long numerator, long denominator) {
    int maxStep = Long.numberOfLeadingZeros(denominator) - 1;
    long mantissa = whole;
    long remainder = numerator;
    int exponent = 0;
    while (remainder != 0 && (mantissa & HIGHEST_BIT) == 0) {
      int step = Math.min(maxStep, Long.numberOfLeadingZeros(mantissa));
      remainder <<= step;
      mantissa = mantissa << step | remainder / denominator;
      remainder %= denominator;
      exponent -= step;
    }
    // Rounding depends only on how the rest compares with one half.
    long rest = remainder == 0 ? 0 : HIGHEST_BIT + Long.signum(2 * remainder - denominator);
    return normalize(negative, mantissa, rest, exponent);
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
  public static @Nullable LongDouble add(LongDouble one, LongDouble other) {
    if (one.mantissa == 0 || other.mantissa == 0) {
      return one.mantissa == 0 ? other : one;
    }
    LongDouble sum =
        one.hasLargerMagnitude(other) ? one.plusSmaller(other) : other.plusSmaller(one);
    return sum.exponent + MANTISSA_BITS > MAX_EXPONENT ? null : sum;
  }

  public LongDouble negate() {
    return new LongDouble(!negative, mantissa, exponent);
  }

  public boolean isGreaterThan(LongDouble other) {
    if (signum() != other.signum()) {
      return signum() > other.signum();
    }
    return negative ? other.hasLargerMagnitude(this) : hasLargerMagnitude(other);
  }

  private int signum() {
    return mantissa == 0 ? 0 : negative ? -1 : 1;
  }

  /** The result is valid unless exactly one of the numbers is zero. */
  private boolean hasLargerMagnitude(LongDouble other) {
    return exponent == other.exponent
        ? Long.compareUnsigned(mantissa, other.mantissa) > 0
        : exponent > other.exponent;
  }

  private LongDouble plusSmaller(LongDouble other) {
    int shift = exponent - other.exponent;
    long high = shift < MANTISSA_BITS ? other.mantissa >>> shift : 0;
    long low = Decimals.shiftedOut(other.mantissa, shift);
    if (negative != other.negative) {
      long borrow = low == 0 ? 0 : 1;
      return normalize(negative, mantissa - high - borrow, -low, exponent);
    }
    long sum = mantissa + high;
    boolean carries = Long.compareUnsigned(sum, mantissa) < 0;
    return carries
        ? normalize(negative, HIGHEST_BIT | sum >>> 1, sum << 63 | low >>> 1, exponent + 1)
        : normalize(negative, sum, low, exponent);
  }

  /** Rounds {@code (high + low / 2^64) * 2^exponent}. Both parts are unsigned. */
  private static LongDouble normalize(boolean negative, long high, long low, int exponent) {
    if (high == 0) {
      return low == 0
          ? new LongDouble(negative, 0, -MANTISSA_BITS)
          : normalize(negative, low, 0, exponent - MANTISSA_BITS);
    }
    int shift = Long.numberOfLeadingZeros(high);
    long aligned = shift == 0 ? high : high << shift | low >>> (MANTISSA_BITS - shift);
    long rounded = Decimals.roundToEven(aligned, low << shift);
    boolean carries = rounded == 0;
    return carries
        ? new LongDouble(negative, HIGHEST_BIT, exponent - shift + 1)
        : new LongDouble(negative, rounded, exponent - shift);
  }

  /** Formats a number like {@code %.17Lf}, with trailing zeros removed. */
  public static byte[] text(LongDouble number) {
    return Decimals.format(number, PRINTED_DECIMALS, true);
  }

  /**
   * Rounds a result of {@link #parsePlain} to a double. Returns NaN for a tie, because only the
   * original text shows which neighbor is nearer.
   */
  double toDouble() {
    long rest = Decimals.shiftedOut(mantissa, EXTRA_BITS);
    if (rest == HIGHEST_BIT) {
      return Double.NaN;
    }
    double magnitude =
        Math.scalb(
            (double) Decimals.roundToEven(mantissa >>> EXTRA_BITS, rest), exponent + EXTRA_BITS);
    return negative ? -magnitude : magnitude;
  }

  BigDecimal exact() {
    BigDecimal magnitude = power(new BigDecimal(Long.toUnsignedString(mantissa)), exponent);
    return negative ? magnitude.negate() : magnitude;
  }

  /** Rounds to the nearest number with a 64-bit mantissa. Returns null on overflow. */
  static @Nullable LongDouble round(BigDecimal exact) {
    if (exact.signum() == 0) {
      return ZERO;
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
    while (mantissa.bitLength() > MANTISSA_BITS) {
      exponent++;
      mantissa = quotient(numerator, denominator, exponent);
    }
    if (mantissa.bitLength() + exponent > MAX_EXPONENT) {
      return null;
    }
    return new LongDouble(exact.signum() < 0, mantissa.longValue(), exponent);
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
