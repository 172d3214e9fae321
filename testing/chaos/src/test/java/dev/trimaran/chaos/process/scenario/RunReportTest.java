package dev.trimaran.chaos.process.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.chaos.process.run.ReportLines;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunReportTest {

  @Test
  void theMedianIsOneOfTheMeasuredOutages() {
    Duration one = Duration.ofMillis(1);
    Duration two = Duration.ofMillis(2);
    Duration nine = Duration.ofMillis(9);
    assertThat(ReportLines.median(List.of())).isNull();
    assertThat(ReportLines.median(List.of(nine))).isEqualTo(nine);
    assertThat(ReportLines.median(List.of(nine, one, two))).isEqualTo(two);
  }

  @Test
  void aVacuousRunFails() {
    assertThat(KeyValueWorkload.checkNotVacuous(10, 5)).isEmpty();
    assertThat(KeyValueWorkload.checkNotVacuous(0, 0))
        .containsExactly("no operation was acknowledged");
    assertThat(KeyValueWorkload.checkNotVacuous(10, 0)).hasSize(1);
  }
}
