package dev.trimaran.events.toolkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("seeded")
@Tag("soak")
@Tag("slow")
class WorkerSimulationTest {

  @Test
  void allWorkersMatchASequentialModelOfTheLog() {
    var logger = java.util.logging.Logger.getLogger("dev.trimaran.events.toolkit");
    var level = logger.getLevel();
    logger.setLevel(java.util.logging.Level.OFF);
    try {
      Seeds.forEach(
          Soak.size(25, 2_000),
          seed -> {
            try (var simulation = new Simulation(seed)) {
              assertThat(simulation.run()).isEmpty();
            }
          });
    } finally {
      logger.setLevel(level);
    }
  }
}
