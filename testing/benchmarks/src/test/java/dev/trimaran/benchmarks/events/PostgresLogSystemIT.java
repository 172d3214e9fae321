package dev.trimaran.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.testsupport.PostgresServer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PostgresLogSystemIT {

  private static final LoadGenerator.Probe NO_PROBE =
      new LoadGenerator.Probe() {
        @Override
        public void opened() {}

        @Override
        public void closed() {}
      };

  /** The benchmark fills the log's tables with its own SQL, which must match their format. */
  @Test
  void runsEveryWorkloadOnTheBulkLoadedLog() throws Exception {
    try (var group = ServerGroup.temporary("bench-events");
        var system =
            new PostgresLogSystem(
                new PostgresServers(PostgresServer.binaries(), group), new EventData(16, 300))) {
      system.start();
      system.fill();
      for (EventRow.Kind kind : EventRow.Kind.values()) {
        var row = new EventRow(kind, 2, EventData.STREAM_EVENTS);
        var result = system.run(row, Duration.ZERO, Duration.ofMillis(50), NO_PROBE);
        assertThat(result.firstError()).as(row.name()).isEmpty();
      }
    }
  }
}
