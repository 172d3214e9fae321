package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.testsupport.Soak;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes the options of {@link WorkerSimulationTest}. */
@Tag("seeded")
@Tag("soak")
@Tag("slow")
class JobSimulationTest {

  @Test
  void aJobCompletesEachDuePeriodOnceOrRepeatsItWithTheSameKey() {
    WorkerSimulationTest.simulate(Soak.size(50, 2_000), simulation -> simulation::runJob);
  }
}
