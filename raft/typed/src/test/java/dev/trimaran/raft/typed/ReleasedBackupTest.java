package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Archives;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Opens the data that {@link #main} wrote with release 0.8.0. Its state has a timer, an unused
 * field, and objects that two collections share, about which that release only warned.
 *
 * <ul>
 *   <li>{@code survivor} is the directory of a node that has a snapshot with Ann's booking, and
 *       Bo's booking in its log. Both commands have an ID.
 *   <li>{@code hotel.backup} is a backup of that node.
 *   <li>{@code restored} is the directory into which the release restored the backup. That node
 *       then executed Cy's booking.
 * </ul>
 */
@Tag("slow")
class ReleasedBackupTest {

  sealed interface Command {}

  record Book(int room, String guest) implements Command {}

  record Expire(int room) implements Command {}

  static final class Booking {
    private int room;
    private String guest = "";
    private Instant end = Instant.EPOCH;
  }

  static final class Hotel implements TimedMachine<Command, Integer> {
    private final Map<Integer, Booking> byRoom = new TreeMap<>();
    private final Map<String, Booking> byGuest = new TreeMap<>();
    private final List<Integer> expired = new ArrayList<>();

    @Override
    public Integer apply(Command command, Instant now) {
      switch (command) {
        case Book(int room, String guest) -> {
          if (byRoom.containsKey(room)) {
            throw new IllegalStateException("room " + room + " is taken");
          }
          var booking = new Booking();
          booking.room = room;
          booking.guest = guest;
          booking.end = now.plus(CENTURY);
          byRoom.put(room, booking);
          byGuest.put(guest, booking);
        }
        case Expire(int room) -> {
          byGuest.remove(requireNonNull(byRoom.remove(room)).guest);
          expired.add(room);
        }
      }
      return byRoom.size();
    }

    @Override
    public Optional<Timer<Command>> nextTimer() {
      return byRoom.values().stream()
          .min(Comparator.comparing(booking -> booking.end))
          .map(first -> new Timer<>(first.end, new Expire(first.room)));
    }

    List<String> bookings() {
      return Stream.concat(byRoom.values().stream(), byGuest.values().stream())
          .map(booking -> booking.room + " " + booking.guest)
          .toList();
    }
  }

  private static final List<String> FOUNDERS = List.of("127.0.0.1:7101");
  private static final Duration CENTURY = Duration.ofDays(36_500);
  private static final Book ANN = new Book(2, "ann");
  private static final Book BO = new Book(1, "bo");
  private static final Instant END_OF_ANN = Instant.parse("2126-12-15T16:06:18.725Z");

  @TempDir private Path directory = Path.of("");

  /** Writes the data into a directory, and exits like a crashed application. */
  public static void main(String[] directory) throws IOException {
    NodeOptions survivor = options(FOUNDERS, Path.of(directory[0], "survivor"));
    try (var node = TypedNode.start(Hotel.class, survivor)) {
      node.execute("id-ann", ANN);
    }
    var node = TypedNode.start(Hotel.class, survivor);
    node.execute("id-bo", BO);
    Path backup = Path.of(directory[0], "hotel.backup");
    node.backup(backup);
    restore(backup, Path.of(directory[0], "restored")).execute(new Book(3, "cy"));
    Runtime.getRuntime().halt(0);
  }

  @BeforeEach
  void unpack() throws IOException {
    Archives.unpackReleased("c0412c9-backup", directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hotel.backup", "survivor"})
  void restoresTheStateWithItsTimersAndCommandIds(String source) throws IOException {
    try (var node = restore(directory.resolve(source), directory.resolve("new"))) {
      check(node, List.of("1 bo", "2 ann", "2 ann", "1 bo"));
    }
  }

  @Test
  void startsFromASnapshotWithSharedObjects() throws IOException {
    try (var node =
        TypedNode.start(Hotel.class, options(FOUNDERS, directory.resolve("survivor")))) {
      check(node, List.of("1 bo", "2 ann", "2 ann", "1 bo"));
    }
  }

  @Test
  void startsANodeThatTheReleaseRestored() throws IOException {
    Path restored = directory.resolve("restored");
    List<String> founders = Files.readAllLines(restored.resolve("founders"));
    try (var node = TypedNode.start(Hotel.class, options(founders, restored))) {
      check(node, List.of("1 bo", "2 ann", "3 cy", "2 ann", "1 bo", "3 cy"));
    }
  }

  private static void check(TypedNode<Hotel, Command, Integer> node, List<String> bookings) {
    List<String> found = node.query(Hotel::bookings);
    assertThat(found).isEqualTo(bookings);
    Instant due = node.query(hotel -> hotel.nextTimer().orElseThrow().time());
    assertThat(due).isEqualTo(END_OF_ANN);

    assertThat(node.execute("id-ann", ANN)).isEqualTo(1);
    assertThat(node.execute("id-bo", BO)).isEqualTo(2);
    assertThatThrownBy(() -> node.execute(ANN)).hasMessageContaining("room 2 is taken");
    node.execute(new Expire(2));
    List<Integer> expired = node.query(hotel -> List.copyOf(hotel.expired));
    assertThat(expired).containsExactly(2);
  }

  private static TypedNode<Hotel, Command, Integer> restore(Path source, Path target)
      throws IOException {
    List<String> founders = TypedNode.restore(Hotel.class, source, options(FOUNDERS, target));
    return TypedNode.start(Hotel.class, options(founders, target));
  }

  /** The cluster ID depends on the founder's address, but the node can listen on another port. */
  private static NodeOptions options(List<String> founders, Path directory) {
    return NodeOptions.of(1, founders, directory)
        .withListenAddress("127.0.0.1:" + FreePorts.pick())
        .withTimeout(Await.TIMEOUT)
        .withIdRetention(CENTURY, 1 << 20);
  }
}
