package dev.trimaran.events.toolkit.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.faults.Checker.Violation;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.PostgresServer;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seed selects the appends and the order of the faults, but not the timing. A failed run
 * therefore keeps its journal, its logs and its database.
 */
@Tag("seeded")
@Tag("soak")
final class PostgresFaultsIT {

  @Test
  void storesEachAcknowledgedEventOnceAndDeliversEveryEventInOrder(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    // With this delay, a commit that did not wait for the WAL would be lost to SIGKILL.
    try (var server = PostgresServer.start(directory, FreePorts.pick(), "wal_writer_delay=10s")) {
      Seeds.forEach(1, seed -> run(server, directory.resolve("seed" + seed), seed));
    }
  }

  private static void run(PostgresServer server, Path directory, long seed) throws Exception {
    try (var scenario = new Scenario(server, directory, new Random(seed))) {
      scenario.handOverGracefully(Soak.size(2, 20));
      assertThat(scenario.check()).as("violations without faults in %s", directory).isEmpty();

      scenario.injectFaults(Soak.size(1, 15));
      var violations = scenario.check();
      violations.remove(Violation.HANDLED_TWICE); // Delivery is at least once.
      assertThat(violations).as("violations under faults in %s", directory).isEmpty();
    }
  }
}
