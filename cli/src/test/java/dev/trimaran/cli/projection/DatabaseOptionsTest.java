package dev.trimaran.cli.projection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DatabaseOptionsTest {

  /** A projection that inserts more values than its table has columns. */
  private static final String WRONG =
      """
      -- projection seen
      CREATE TABLE {seen} (stream TEXT);
      -- on Opened
      INSERT INTO {seen} VALUES (:$stream, 1);
      """;

  @TempDir private Path directory = Path.of("");

  @Test
  void reportsAReadModelWithAFailedEventAsIncomplete() throws Exception {
    byte[] nothing = "{}".getBytes(StandardCharsets.UTF_8);
    var opened =
        new ProposedEvent(
            UUID.randomUUID(), "Opened", ContentType.JSON, nothing, nothing, List.of());
    var log = new MemoryEventLog();
    log.append(Append.to("account-1", ExpectedRevision.ANY, List.of(opened)));
    var options = new DatabaseOptions();
    options.url = "jdbc:sqlite:" + directory.resolve("seen.db");
    try (var running =
        Projector.of(log, JsonEvents.of(), options.source()).async(SqlProjection.parse(WRONG))) {
      Await.until("the projection stops", () -> running.failure().isPresent());
    }

    assertThatThrownBy(() -> options.requireComplete("seen"))
        .isInstanceOf(TrimaranException.class)
        .hasMessageContaining("seen is incomplete, because events of 1 streams have failed")
        .hasMessageContaining("2 values");
  }
}
