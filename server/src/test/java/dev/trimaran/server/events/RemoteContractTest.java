package dev.trimaran.server.events;

import dev.trimaran.events.testkit.contract.EventLogContract;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** What every event log promises, of three servers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class RemoteContractTest extends EventLogContract {

  @SuppressWarnings("NullAway.Init")
  private EventServers servers;

  @SuppressWarnings("NullAway.Init")
  private EventLog log;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    servers = EventServers.start(directory, 3);
    log = RemoteEventLog.connect(servers.addresses());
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
