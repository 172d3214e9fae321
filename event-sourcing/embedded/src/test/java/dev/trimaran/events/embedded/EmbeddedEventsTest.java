package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.testkit.contract.ErasureContract;
import dev.trimaran.events.testkit.contract.EventLogContract;
import dev.trimaran.events.testkit.contract.HandlerContract;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmbeddedEventsTest extends EventLogContract implements HandlerContract, ErasureContract {

  @SuppressWarnings("NullAway.Init")
  private EventLog log;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    log =
        EmbeddedEvents.start(
            directory.resolve("data"),
            Files.writeString(directory.resolve("master.key"), "0f".repeat(32)));
  }

  @AfterAll
  void stop() {
    log.close();
  }

  @Override
  public EventLog log() {
    return log;
  }

  @Test
  void opensOnlyWithItsMasterKey(@TempDir Path directory) throws IOException {
    Path key = Files.writeString(directory.resolve("master.key"), "0f".repeat(32));
    Path data = directory.resolve("data");
    try (var store = store(EmbeddedEvents.start(data, key))) {
      store.append("a", ExpectedRevision.ANY, List.of(new Moved("ann", "Elm")));
    }
    assertThatThrownBy(() -> EmbeddedEvents.start(data)).hasMessageContaining("same master key");
    Path other = Files.writeString(directory.resolve("other.key"), "1e".repeat(32));
    assertThatThrownBy(() -> EmbeddedEvents.start(data, other))
        .hasStackTraceContaining("master key");
    try (var store = store(EmbeddedEvents.start(data, key))) {
      assertThat(store.read("a")).hasSize(1);
    }
  }

  record Moved(String person, String street) {}

  private static EventStore store(EventLog log) {
    return EventStore.over(log, JsonEvents.of(Moved.class).subject(Moved.class, Moved::person));
  }
}
