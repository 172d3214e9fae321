package dev.trimaran.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpreadTest {

  @Test
  void theMedianOfAnOddCountIsTheMiddleValue() {
    assertThat(Spread.of(3, 1, 20)).isEqualTo(new Spread(3, 1, 20, 3));
  }

  @Test
  void theMedianOfAnEvenCountIsTheMeanOfTheMiddleValues() {
    assertThat(Spread.of(1, 3).median()).isEqualTo(2);
  }

  @Test
  void theMedianOfNoValuesIsNan() {
    assertThat(Spread.of().median()).isNaN();
  }

  @Test
  void formatsTheRangeLikeTheMedian() {
    assertThat(Spread.of(1000, 2000).text()).isEqualTo("1,500 (1,000 to 2,000)");
  }

  @Test
  void aSingleValueHasNoRangeAndASmallRatioKeepsItsDigits() {
    assertThat(Spread.of(1.0 / 300).text()).isEqualTo("0.0033");
  }
}
