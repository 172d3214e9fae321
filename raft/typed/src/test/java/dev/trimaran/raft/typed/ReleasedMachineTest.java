package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Archives;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Opens the directories of single nodes of every release since 0.4.0. Each node executed three
 * commands. A node whose directory ends in {@code closed} was then closed, which wrote a snapshot.
 * The JVM of the other nodes halted.
 */
@Tag("slow")
class ReleasedMachineTest {

  private static final List<String> FOUNDERS = List.of("127.0.0.1:7101");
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

  /** Its state depends on the order of an enum map, which is sorted since release 0.5.0. */
  static final class Shifts implements TypedMachine<DayOfWeek, String> {
    private final Map<DayOfWeek, Integer> counts = new EnumMap<>(DayOfWeek.class);
    private final List<DayOfWeek> earliest = new ArrayList<>();

    @Override
    public String apply(DayOfWeek day) {
      counts.merge(day, 1, Integer::sum);
      earliest.add(counts.keySet().iterator().next());
      return counts + " " + earliest;
    }
  }

  /** Writes the nodes' data into a directory, with the release that is on the class path. */
  public static void main(String[] directory) throws Exception {
    for (boolean closes : List.of(true, false)) {
      var shelves =
          TypedNode.start(
              Shelves.class, options(Path.of(directory[0], closes ? "closed" : "shelves")));
      shelves.execute(new Slot("west", 1, DAY));
      shelves.execute(new Slot("east", 2, DAY));
      shelves.execute(new Slot("west", 3, DAY));
      var shifts =
          TypedNode.start(
              Shifts.class, options(Path.of(directory[0], closes ? "shifts-closed" : "shifts")));
      shifts.execute(DayOfWeek.FRIDAY);
      shifts.execute(DayOfWeek.TUESDAY);
      shifts.execute(DayOfWeek.FRIDAY);
      if (closes) {
        shelves.close();
        shifts.close();
      }
    }
    Runtime.getRuntime().halt(0);
  }

  @ParameterizedTest
  @CsvSource({
    "0bab055, shelves",
    "0bab055, closed",
    "89e8945, shelves",
    "89e8945, closed",
    "2b22e38, shelves",
    "2b22e38, closed",
    "f93007c, shelves",
    "f93007c, closed",
    "c0412c9, shelves",
    "c0412c9, closed"
  })
  void recoversTheStateAndAcceptsNewCommands(String release, String name, @TempDir Path directory)
      throws Exception {
    Archives.unpackReleased(release, directory);
    try (var node = TypedNode.start(Shelves.class, options(directory.resolve(name)))) {
      Map<String, Integer> sorted = node.query(shelves -> Map.copyOf(shelves.sorted));
      List<LocalDate> days = node.query(shelves -> List.copyOf(shelves.days));
      assertThat(sorted).isEqualTo(Map.of("east", 2, "west", 4));
      assertThat(days).containsExactly(DAY, DAY, DAY);
      assertThat(node.execute(new Slot("west", 1, DAY))).isEqualTo(5);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "89e8945, shifts",
    "89e8945, shifts-closed",
    "2b22e38, shifts",
    "2b22e38, shifts-closed",
    "f93007c, shifts",
    "f93007c, shifts-closed",
    "c0412c9, shifts",
    "c0412c9, shifts-closed"
  })
  void anEnumMapStaysSorted(String release, String name, @TempDir Path directory) throws Exception {
    Archives.unpackReleased(release, directory);
    try (var node = TypedNode.start(Shifts.class, options(directory.resolve(name)))) {
      assertThat(node.execute(DayOfWeek.MONDAY))
          .isEqualTo("{MONDAY=1, TUESDAY=1, FRIDAY=2} [FRIDAY, TUESDAY, TUESDAY, MONDAY]");
    }
  }

  /** The cluster ID depends on the founder's address, but the node can listen on another port. */
  private static NodeOptions options(Path directory) {
    return NodeOptions.of(1, FOUNDERS, directory)
        .withListenAddress("127.0.0.1:" + FreePorts.pick())
        .withTimeout(Await.TIMEOUT);
  }
}
