package dev.trimaran.base.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationTextTest {

  @ParameterizedTest
  @CsvSource({
    "5, PT5S",
    "0.25, PT0.25S",
    "-1, PT-1S",
    "1e3, PT16M40S",
    "500ms, PT0.5S",
    "1.5s, PT1.5S",
    "1h30m, PT1H30M",
    "7d, PT168H",
    "5 min, PT5M",
    "250us, PT0.00025S"
  })
  void parsesUnitsAndBareNumbers(String text, Duration expected) {
    assertThat(DurationText.parse(text, ChronoUnit.SECONDS)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "s", "5x", "5s5", "NaN", "Infinity", "1,5s", "1e99", "9999999999999999999d"})
  void rejectsInvalidDurations(String text) {
    assertThatThrownBy(() -> DurationText.parse(text, ChronoUnit.SECONDS))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("'" + text + "'");
  }

  @Test
  void rejectsADurationThatIsNotAWholeNumberOfUnits() {
    assertThat(DurationText.count("2s", ChronoUnit.MILLIS)).isEqualTo(2_000);
    assertThatThrownBy(() -> DurationText.count("1500ms", ChronoUnit.SECONDS))
        .hasMessageContaining("not a whole number of seconds");
  }
}
