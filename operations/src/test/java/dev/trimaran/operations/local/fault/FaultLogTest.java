package dev.trimaran.operations.local.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.transport.JsonTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FaultLogTest {

  @TempDir private Path directory = Path.of("");

  private List<?> addTo(String content) throws IOException {
    Path file = Files.writeString(directory.resolve(FaultLog.FILE), content);
    new FaultLog(directory).add(new FaultLog.Entry(1_800_000_000_000L, "cut", "n1", "n2", 30));
    return JsonTrees.array(Files.readString(file));
  }

  @Test
  void replacesADamagedFile() throws IOException {
    assertThat(addTo("[damaged"))
        .singleElement()
        .asString()
        .contains("atMs=1800000000000", "fault=cut", "node=n1", "to=n2", "seconds=30");
  }

  @Test
  void keepsTheEarlierEntriesIfTheFileCannotBeWritten() throws IOException {
    Files.createDirectories(directory.resolve(FaultLog.FILE + ".new/occupied"));
    assertThat(addTo("[1]")).singleElement().hasToString("1");
  }

  @Test
  void dropsTheOldestEntryOfAFullLog() throws IOException {
    List<?> entries = addTo(IntStream.range(0, FaultLog.MAX_ENTRIES).boxed().toList().toString());
    assertThat(entries).hasSize(FaultLog.MAX_ENTRIES).first().hasToString("1");
  }
}
