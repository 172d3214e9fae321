package dev.trimaran.raft.typed;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Archives;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Opens three nodes of release 0.7.0 or later, whose JVM halted without closing them. Their
 * snapshots have the rentals of lockers a to c, and their logs have the rentals of d to f. The
 * timers of b and f have fired, those of c and e are overdue, and those of a and d are due in 2126.
 *
 * <p>The nodes connect to the addresses in their stored member list. This is therefore not a test
 * but a program of {@code .ci/check-released-cluster}, which reserves the fixed ports.
 */
final class ReleasedLockersCheck {

  sealed interface Command {}

  record Rent(String locker, String customer, long seconds) implements Command {}

  record Expire(String locker) implements Command {}

  static final class Lockers implements TimedMachine<Command, Integer> {
    private final Map<String, Instant> ends = new TreeMap<>();
    private final List<String> history = new ArrayList<>();

    @Override
    public Integer apply(Command command, Instant now) {
      switch (command) {
        case Rent(String locker, String customer, long seconds) -> {
          if (ends.containsKey(locker)) {
            throw new IllegalStateException(locker + " is taken");
          }
          ends.put(locker, now.plusSeconds(seconds));
          history.add(customer + " rents " + locker);
        }
        case Expire(String locker) -> {
          Instant end = ends.remove(locker);
          history.add(locker + (now.equals(end) ? " expires" : " expires at another time"));
        }
      }
      return history.size();
    }

    @Override
    public Optional<Timer<Command>> nextTimer() {
      return ends.entrySet().stream()
          .min(Map.Entry.comparingByValue())
          .map(first -> new Timer<>(first.getValue(), new Expire(first.getKey())));
    }
  }

  private static final List<String> FOUNDERS =
      List.of("127.0.0.1:7101", "127.0.0.1:7102", "127.0.0.1:7103");
  private static final Duration CENTURY = Duration.ofDays(36_500);
  private static final Rent ANN = new Rent("a", "ann", CENTURY.toSeconds());
  private static final Rent DI = new Rent("d", "dï", CENTURY.toSeconds());

  /** The time at which the rental of locker a ends, for the commit of each release. */
  private static final Map<String, String> END_OF_A =
      Map.of("f93007c", "2126-12-11T22:13:13.741Z", "c0412c9", "2126-12-15T13:52:11.895Z");

  private ReleasedLockersCheck() {}

  /** Takes the release's commit, and an empty directory for the nodes' data. */
  public static void main(String[] arguments) throws IOException {
    Path directory = Path.of(arguments[1]);
    Archives.unpackReleased(arguments[0] + "-lockers", directory);
    try (var first = start(1, directory);
        var second = start(2, directory);
        var third = start(3, directory)) {
      checkTimers(third, Instant.parse(requireNonNull(END_OF_A.get(arguments[0]))));
      checkCommandIds(third);
      for (var node : List.of(first, second, third)) {
        assertThat(history(node))
            .containsExactly(
                "ann rents a",
                "bo rents b",
                "b expires",
                "cy rents c",
                "dï rents d",
                "ed rents e",
                "flo rents f",
                "f expires",
                "c expires",
                "e expires",
                "gus rents c",
                "a expires at another time");
      }
    }
  }

  private static void checkTimers(TypedNode<Lockers, Command, Integer> node, Instant endOfA) {
    Await.until("the overdue timers have fired", () -> history(node).size() >= 10);
    Map<String, Instant> ends = node.query(lockers -> Map.copyOf(lockers.ends));
    assertThat(ends).containsOnlyKeys("a", "d").containsEntry("a", endOfA);
  }

  private static void checkCommandIds(TypedNode<Lockers, Command, Integer> node) {
    assertThat(node.execute("id-gus", new Rent("c", "gus", CENTURY.toSeconds()))).isEqualTo(11);
    assertThat(node.execute("id-ann", ANN)).isEqualTo(1);
    assertThat(node.execute("id-cy", new Rent("c", "cy", 120))).isEqualTo(4);
    assertThat(node.execute("id-di", DI)).isEqualTo(5);
    assertThat(node.execute("id-ed", new Rent("e", "ed", 120))).isEqualTo(6);
    assertThatThrownBy(() -> node.execute("id-ann", DI))
        .isInstanceOf(IllegalArgumentException.class);

    // Bob's command failed because the locker was taken. Only its stored failure rejects it now.
    node.execute(new Expire("a"));
    assertThatThrownBy(() -> node.execute("id-bob", new Rent("a", "bob", 1)))
        .isInstanceOf(CommandFailedException.class);
  }

  private static List<String> history(TypedNode<Lockers, Command, Integer> node) {
    return node.query(lockers -> List.copyOf(lockers.history));
  }

  private static TypedNode<Lockers, Command, Integer> start(int id, Path directory)
      throws IOException {
    return TypedNode.start(
        Lockers.class,
        NodeOptions.of(id, FOUNDERS, directory.resolve("lockers/n" + id))
            .withTimeout(Await.TIMEOUT)
            .withIdRetention(CENTURY, 1 << 20));
  }
}
