package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.simulation.windows.WindowsFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the embedded event store on a file system with Windows semantics. */
class EmbeddedOnWindowsTest {

  @Test
  void eventsSurviveARestartAndNoFileStaysOpen(@TempDir Path directory) throws IOException {
    WindowsFileSystem windows = new WindowsFileSystem();
    byte[] json = {'{', '}'};
    for (int start = 1; start <= 2; start++) {
      try (EmbeddedEvents store = EmbeddedEvents.start(windows.view(directory.resolve("events")))) {
        var event =
            new ProposedEvent(
                new UUID(7, start), "Started", ContentType.JSON, json, json, List.of());
        assertThat(store.append(Append.to("starts", ExpectedRevision.ANY, List.of(event))))
            .isInstanceOf(AppendResult.Written.class);
        assertThat(store.read(Read.stream("starts").upToDate()).events()).hasSize(start);
      }
      assertThat(windows.openFiles()).isEmpty();
    }
  }
}
