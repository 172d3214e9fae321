package dev.trimaran.benchmarks.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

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

  @Test
  void runsBothKindsOfWorker() throws Exception {
    Toolkit toolkit = Toolkit.load(System.getProperty("java.class.path"));
    try (var group = ServerGroup.temporary("bench-workers")) {
      var servers = new PostgresServers(PostgresServer.binaries(), group);
      try {
        servers.start(toolkit.schemaSql(), 0);
        for (WorkerLoad.Kind kind : WorkerLoad.Kind.values()) {
          var load = new WorkerLoad(kind, 2, Duration.ofMillis(50));
          // The load fails unless the worker makes a call.
          assertThatCode(() -> load.run(toolkit, servers, Duration.ZERO, Duration.ZERO, NO_PROBE))
              .doesNotThrowAnyException();
        }
      } finally {
        servers.stop();
      }
    }
  }

  /** The benchmark fills the log's tables with its own SQL, which must match their format. */
  @Test
  void runsEveryWorkloadOnTheBulkLoadedLog() throws Exception {
    try (var group = ServerGroup.temporary("bench-events");
        var system =
            new PostgresLogSystem(
                new PostgresServers(PostgresServer.binaries(), group),
                new EventData(16, 300),
                Toolkit.load(System.getProperty("java.class.path")))) {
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
