package dev.trimaran.benchmarks.harness;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DurationsTest {

  @Test
  void durationsAcceptAUnit() {
    assertThat(schedule("--seconds=2m").window()).isEqualTo(120);
    assertThat(schedule("--seconds=500ms").window()).isEqualTo(0.5);
    assertThat(schedule("--first=7").first()).isEqualTo(7);
  }

  private static Schedule schedule(String option) {
    return CommandLine.populateCommand(new ScheduleOptions(), option).schedule(false, null, null);
  }
}
