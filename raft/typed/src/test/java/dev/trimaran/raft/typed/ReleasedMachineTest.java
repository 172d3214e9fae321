package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the directories of a single node of release 0.4.0. For {@code shelves}, the node executed
 * three commands on {@link Shelves}, and its JVM halted. For {@code closed}, the release opened a
 * copy of that directory and closed the node, which wrote a snapshot.
 */
@Tag("slow")
class ReleasedMachineTest {

  private static final Path ARCHIVE = Path.of("src/test/resources/released/0bab055.zip");
  private static final LocalDate DAY = LocalDate.of(2026, 2, 28);

  record Slot(String depot, int shelf, LocalDate day) {}

  static final class Shelves implements TypedMachine<Slot, Integer> {
    private final Map<String, Integer> sorted = new TreeMap<>();
    private final List<LocalDate> days = new ArrayList<>();

    @Override
    public Integer apply(Slot slot) {
      days.add(slot.day());
      return sorted.merge(slot.depot(), slot.shelf(), Integer::sum);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"shelves", "closed"})
  void recoversTheStateAndAcceptsNewCommands(String name, @TempDir Path directory)
      throws Exception {
    unpack(directory);
    // The cluster ID depends on the founder's address, but the node can listen on another port.
    NodeOptions options =
        NodeOptions.of(1, List.of("127.0.0.1:7101"), directory.resolve(name))
            .withListenAddress("127.0.0.1:" + FreePorts.pick())
            .withTimeout(Await.TIMEOUT);
    try (var node = TypedNode.start(Shelves.class, options)) {
      Map<String, Integer> sorted = node.query(shelves -> Map.copyOf(shelves.sorted));
      List<LocalDate> days = node.query(shelves -> List.copyOf(shelves.days));
      assertThat(sorted).isEqualTo(Map.of("east", 2, "west", 4));
      assertThat(days).containsExactly(DAY, DAY, DAY);
      assertThat(node.execute(new Slot("west", 1, DAY))).isEqualTo(5);
    }
  }

  private static void unpack(Path directory) throws IOException {
    try (var zip = new ZipInputStream(Files.newInputStream(ARCHIVE))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (entry.isDirectory()) {
          Files.createDirectories(directory.resolve(entry.getName()));
        } else {
          Files.copy(zip, directory.resolve(entry.getName()));
        }
      }
    }
  }
}
