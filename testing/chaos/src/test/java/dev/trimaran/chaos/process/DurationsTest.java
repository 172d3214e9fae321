package dev.trimaran.chaos.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class DurationsTest {

  @Test
  void optionsAcceptUnitsAndBareNumbers() {
    RunOptions.Timed options =
        CommandLine.populateCommand(new RunOptions.Timed(), "--seconds=2m", "--every=3");
    assertThat(options.length()).isEqualTo(Duration.ofMinutes(2));
    assertThat(options.every()).isEqualTo(Duration.ofSeconds(3));
  }
}
