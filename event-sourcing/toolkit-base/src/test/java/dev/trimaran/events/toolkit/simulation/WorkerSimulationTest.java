package dev.trimaran.events.toolkit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code -Dsim.keepGoing=true} prints the violations of all seeds instead of stopping at the first.
 * {@code -Dsim.seed=N -Dsim.trace=true} prints the calls, writes and faults of one seed.
 */
@Tag("seeded")
@Tag("soak")
@Tag("slow")
class WorkerSimulationTest {

  @Test
  void allWorkersMatchASequentialModelOfTheLog() {
    simulate(Soak.size(25, 1_000), simulation -> simulation::run);
  }

  static void simulate(int seeds, Function<Simulation, Callable<List<String>>> scenario) {
    var logger = java.util.logging.Logger.getLogger("dev.trimaran.events.toolkit");
    var level = logger.getLevel();
    logger.setLevel(java.util.logging.Level.OFF);
    List<Long> failedSeeds = new ArrayList<>();
    try {
      Seeds.forEach(
          seeds,
          seed -> {
            try (var simulation = new Simulation(seed)) {
              // A switch between virtual threads needs no system call.
              var run = new FutureTask<>(scenario.apply(simulation));
              Thread.startVirtualThread(run);
              List<String> violations = run.get();
              if (!Boolean.getBoolean("sim.keepGoing")) {
                assertThat(violations).isEmpty();
              } else if (!violations.isEmpty()) {
                failedSeeds.add(seed);
                violations.forEach(each -> System.out.println("seed " + seed + ": " + each));
              }
            }
          });
      assertThat(failedSeeds.size()).as("failed seeds %s", failedSeeds).isZero();
    } finally {
      logger.setLevel(level);
    }
  }
}
