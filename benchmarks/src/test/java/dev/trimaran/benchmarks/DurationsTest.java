package dev.trimaran.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DurationsTest {

  @Test
  void optionsAcceptUnits() {
    assertThat(CommandLine.populateCommand(new KvBenchCommand(), "--seconds=2m").seconds)
        .isEqualTo(120);
    assertThat(CommandLine.populateCommand(new EventsBenchCommand(), "--seconds=500ms").seconds)
        .isEqualTo(0.5);
  }
}
