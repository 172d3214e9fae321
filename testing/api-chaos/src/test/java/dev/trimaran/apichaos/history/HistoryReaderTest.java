package dev.trimaran.apichaos.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.linearizability.Call.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryReaderTest {

  private static final Request PUT = new Request(Action.PUT, "k", 1);

  @Test
  void aCallOfAKilledProcessHasAnUnknownOutcome(@TempDir Path directory) throws IOException {
    var reader = new HistoryReader(directory);
    try (var writer = new HistoryWriter(directory, "a1")) {
      Operation first = writer.invoke(PUT);
      reader.poll(_ -> {});
      Operation unfinished = writer.invoke(PUT);
      Operation finished = writer.complete(first, Outcome.OK, 7);
      Files.writeString(
          directory.resolve("a1" + HistoryWriter.SUFFIX), "{\"proc", StandardOpenOption.APPEND);
      reader.poll(_ -> {});
      assertThat(reader.operations()).containsExactly(finished, unfinished);
      assertThat(unfinished.outcome()).isEqualTo(Outcome.UNKNOWN);
    }
  }

  @Test
  void rejectsTimesFromAnotherClock(@TempDir Path directory) throws IOException {
    var reader = new HistoryReader(directory);
    try (var writer = new HistoryWriter(directory, "a1")) {
      writer.complete(
          new Operation("a1", 1, PUT, Outcome.UNKNOWN, 0, Long.MAX_VALUE, 0), Outcome.OK, 0);
    }
    assertThatThrownBy(() -> reader.poll(_ -> {})).hasMessageContaining("monotonic clock");
  }
}
