package dev.trimaran.cache.core.protocol.text;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * Formats finite numbers with a given number of decimal places.
 *
 * <p>C's {@code printf} rounds the exact binary value, with ties to even. The first {@code n}
 * decimal places of a fraction {@code f / 2^s} are the integer {@code f * 5^n / 2^(s - n)}. That
 * product fits in 128 bits, so only very large numbers need a {@link BigDecimal}.
 */
public final class Decimals {

  /** The powers of ten that fit in a {@code long}. */
  static final long[] POWERS_OF_TEN =
      LongStream.iterate(1, power -> 10 * power).limit(19).toArray();

  private static final long[] POWERS_OF_FIVE =
      LongStream.iterate(1, power -> 5 * power).limit(21).toArray();

  private Decimals() {}

  /** Formats a number like C's {@code %.*f}, with 1 to 18 decimal places. */
  public static byte[] fixed(double value, int places) {
    return format(LongDouble.of(value), places, false);
  }

  /**
   * Formats a statistic like Java's {@code %.2f} for two places, without parsing a format string.
   */
  public static String statistic(double value, int places) {
    return BigDecimal.valueOf(value).setScale(places, RoundingMode.HALF_UP).toPlainString();
  }

  /**
   * Formats a number like C's {@code %.*Lf}.
   *
   * @param places from 1 to 20, of which at most 18 may follow the fraction's leading zeros
   * @param trim whether to omit trailing zeros and the sign of zero
   */
  static byte[] format(LongDouble number, int places, boolean trim) {
    int shift = -number.exponent();
    if (shift < 2) {
      BigDecimal rounded = number.exact().setScale(places, RoundingMode.HALF_EVEN);
      return (trim ? rounded.stripTrailingZeros() : rounded).toPlainString().getBytes(US_ASCII);
    }
    long whole = shift < Long.SIZE ? number.mantissa() >>> shift : 0;
    long fraction =
        roundedProduct(
            number.mantissa() - (whole << shift), POWERS_OF_FIVE[places], shift - places);
    if (places < POWERS_OF_TEN.length && fraction == POWERS_OF_TEN[places]) {
      whole++;
      fraction = 0;
    }
    if (trim && fraction == 0) {
      return text(number.negative() && whole != 0, whole, 0, 0);
    }
    int kept = places;
    while (trim && fraction % 10 == 0) {
      fraction /= 10;
      kept--;
    }
    return text(number.negative(), whole, fraction, kept);
  }

  /** Returns {@code unsigned * factor / 2^shift}, rounded with ties to even. */
  private static long roundedProduct(long unsigned, long factor, int shift) {
    long low = unsigned * factor;
    if (shift <= 0) {
      return low << -shift;
    }
    long high = Math.unsignedMultiplyHigh(unsigned, factor);
    if (shift < Long.SIZE) {
      return roundToEven(high << (Long.SIZE - shift) | low >>> shift, shiftedOut(low, shift));
    }
    int rest = Math.min(shift - Long.SIZE, Long.SIZE - 1);
    return roundToEven(high >>> rest, shiftedOut(high, rest) | shiftedOut(low, shift));
  }

  /**
   * Returns the fractional part of {@code unsigned / 2^shift}, in units of 2^-64. If the result is
   * inexact, its lowest bit is set (the sticky bit), so that it is not mistaken for a tie.
   */
  static long shiftedOut(long unsigned, int shift) {
    if (shift <= Long.SIZE) {
      return shift == 0 ? 0 : unsigned << (Long.SIZE - shift);
    }
    int lost = Math.min(shift - Long.SIZE, Long.SIZE - 1);
    long kept = unsigned >>> lost;
    return kept << lost == unsigned ? kept : kept | 1;
  }

  /** Rounds {@code whole + fraction / 2^64} with ties to even. Both parts are unsigned. */
  static long roundToEven(long whole, long fraction) {
    int half = Long.compareUnsigned(fraction, 1L << 63);
    return half > 0 || (half == 0 && (whole & 1) != 0) ? whole + 1 : whole;
  }

  private static byte[] text(boolean negative, long whole, long fraction, int places) {
    int start = negative ? 1 : 0;
    int point = start + Numbers.digits(whole);
    byte[] text = new byte[places == 0 ? point : point + 1 + places];
    if (negative) {
      text[0] = '-';
    }
    Numbers.write(whole, text, start);
    if (places > 0) {
      int digitsAt = text.length - Numbers.digits(fraction);
      text[point] = '.';
      Arrays.fill(text, point + 1, digitsAt, (byte) '0');
      Numbers.write(fraction, text, digitsAt);
    }
    return text;
  }
}
