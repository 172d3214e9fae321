package dev.trimaran.server.events;

import dev.trimaran.chaos.process.cluster.Port;
import dev.trimaran.events.testkit.contract.ErasureContract;
import dev.trimaran.events.testkit.contract.EventLogContract;
import dev.trimaran.events.testkit.contract.HandlerContract;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import dev.trimaran.server.InProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Runs the event log's contract tests against three servers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RemoteContractTest extends EventLogContract implements HandlerContract, ErasureContract {

  @SuppressWarnings("NullAway.Init")
  private InProcessCluster servers;

  @SuppressWarnings("NullAway.Init")
  private EventLog log;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    Path key = Files.writeString(directory.resolve("master.key"), "0f".repeat(32));
    servers =
        new InProcessCluster(directory, 3, "--roles=events", "--events-master-key-file=" + key)
            .startAll();
    log = RemoteEventLog.connect(servers.addresses(Port.EVENTS));
  }

  @AfterAll
  void stop() {
    log.close();
    servers.close();
  }

  @Override
  public EventLog log() {
    return log;
  }
}
