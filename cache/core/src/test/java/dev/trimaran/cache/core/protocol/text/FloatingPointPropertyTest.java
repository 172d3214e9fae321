package dev.trimaran.cache.core.protocol.text;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Seeds;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
class FloatingPointPropertyTest {

  @Test
  void formatsDoublesLikeBigDecimal() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 2_000; round++) {
            LongDouble wide = number(random);
            double value = Math.scalb((double) (wide.mantissa() >>> 11), wide.exponent());
            assertFormats(wide.negative() ? -value : value, 1 + random.nextInt(17));
          }
        });
  }

  @Test
  void formatsBoundaryValuesLikeBigDecimal() {
    for (int digits : new int[] {1, 4, 14, 17}) {
      for (int exponent = -20; exponent <= 20; exponent++) {
        double power = Double.parseDouble("1e" + exponent);
        assertFormats(Math.nextDown(power), digits);
        assertFormats(power, digits);
        assertFormats(Math.nextUp(power), digits);
      }
      for (double value :
          new double[] {0.0, -0.0, 0.25, 0.75, 0.03125, Double.MIN_VALUE, Double.MAX_VALUE}) {
        assertFormats(value, digits);
      }
    }
  }

  private static void assertFormats(double value, int digits) {
    assertThat(Numbers.format(value, digits)).isEqualTo(Numbers.formatAnyMagnitude(value, digits));
    String sign = Math.copySign(1, value) < 0 ? "-" : "";
    BigDecimal rounded = new BigDecimal(value).abs().setScale(digits, RoundingMode.HALF_EVEN);
    assertThat(new String(Decimals.fixed(value, digits), US_ASCII))
        .isEqualTo(sign + rounded.toPlainString());
  }

  @Test
  void addsAndFormatsLongDoublesLikeBigDecimal() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 2_000; round++) {
            LongDouble one = number(random);
            int[] distances = {0, 1, 63, 64, 65, 66, random.nextInt(64), random.nextInt(140)};
            LongDouble other =
                new LongDouble(
                    random.nextBoolean(),
                    mantissa(random),
                    one.exponent() + distances[random.nextInt(distances.length)]);
            BigDecimal sum =
                requireNonNull(LongDouble.round(one.exact().add(other.exact()))).exact();
            LongDouble actual =
                requireNonNull(
                    random.nextBoolean() ? LongDouble.add(one, other) : LongDouble.add(other, one));
            assertThat(actual.exact()).isEqualByComparingTo(sum);
            assertThat(new String(LongDouble.text(actual), US_ASCII))
                .isEqualTo(
                    sum.setScale(17, RoundingMode.HALF_EVEN).stripTrailingZeros().toPlainString());
          }
        });
  }

  @Test
  void parsesNumbersNearTiesLikeTheJdk() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 2_000; round++) {
            LongDouble near =
                new LongDouble(random.nextBoolean(), mantissa(random), -random.nextInt(80));
            BigDecimal halfUlp = new BigDecimal(Math.scalb(0.5, near.exponent()));
            BigDecimal value =
                near.exact().add(halfUlp).setScale(random.nextInt(21), RoundingMode.HALF_EVEN);
            byte[] text = (" " + value.toPlainString()).getBytes(US_ASCII);
            assertThat(LongDouble.parse(text, 1, text.length - 1))
                .isEqualTo(LongDouble.round(value));
            assertThat(Doubles.parse(text, 1, text.length - 1))
                .isEqualTo(Double.parseDouble(value.toString()));
          }
        });
  }

  @Test
  void formatsStatisticsLikeTheJdk() {
    Seeds.forEach(
        1,
        seed -> {
          Random random = new Random(seed);
          for (int round = 0; round < 300; round++) {
            double value = random.nextInt(1_000_000) / (random.nextBoolean() ? 1000.0 : 1024.0);
            assertThat(Decimals.statistic(value, 2))
                .isEqualTo(String.format(Locale.ROOT, "%.2f", value));
          }
        });
  }

  private static LongDouble number(Random random) {
    return new LongDouble(random.nextBoolean(), mantissa(random), 20 - random.nextInt(180));
  }

  /** Favors long sequences of equal bits, which cause ties, carries and cancellation. */
  private static long mantissa(Random random) {
    return Long.MIN_VALUE
        | switch (random.nextInt(4)) {
          case 0 -> random.nextInt(5) - 2;
          case 1 -> random.nextLong() << random.nextInt(64);
          case 2 -> random.nextLong() << 10;
          default -> random.nextLong();
        };
  }
}
