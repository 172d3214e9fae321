package dev.trimaran.events.embedded;

import dev.trimaran.events.testkit.contract.EventLogContract;
import dev.trimaran.events.testkit.contract.HandlerContract;
import dev.trimaran.events.toolkit.log.EventLog;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmbeddedEventsTest extends EventLogContract implements HandlerContract {

  @SuppressWarnings("NullAway.Init")
  private EventLog log;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    log = EmbeddedEvents.start(directory);
  }

  @AfterAll
  void stop() {
    log.close();
  }

  @Override
  public EventLog log() {
    return log;
  }
}
