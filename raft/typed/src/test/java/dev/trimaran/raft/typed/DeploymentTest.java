package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.node.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two versions of an application share a log and its snapshots. */
class DeploymentTest {

  private static <M extends TypedMachine<C, R>, C, R> Replica<M, C, R> replica(Class<M> machine) {
    return new Replica<>(MachineType.of(machine), (step, state, outcome) -> {});
  }

  private static <T extends StateMachine> T restored(StateMachine from, T to) throws IOException {
    to.restore(new ByteArrayInputStream(from.snapshot().next()));
    return to;
  }

  static final class Queue1 implements TypedMachine<String, Integer> {
    static final class Job {
      String name = "";
    }

    final List<Job> jobs = new ArrayList<>();

    @Override
    public Integer apply(String command) {
      return 0;
    }
  }

  static final class Queue2 implements TypedMachine<String, Integer> {
    static final class Job {
      String name = "";
      int attempts;
    }

    record Totals(long done, long failed) {}

    final List<Job> jobs = new ArrayList<>();
    final Set<String> paused = new TreeSet<>();
    Totals totals = new Totals(0, 0);
    @Nullable List<String> tags;
    @Nullable String owner;
    int limit;

    @Override
    public Integer apply(String command) {
      jobs.add(new Job());
      jobs.getLast().name = command;
      switch (command) {
        case "paused" -> paused.add("a");
        case "attempts" -> jobs.getLast().attempts++;
        case "totals" -> totals = new Totals(1, 0);
        case "tags" -> tags = new ArrayList<>();
        case "owner" -> owner = "null";
        default -> {}
      }
      return 0;
    }
  }

  private static Replica<Queue2, String, Integer> queue2After(String command) {
    var queue = replica(Queue2.class);
    queue.apply(1, 1, MachineType.of(Queue2.class).encodeCommand(command));
    return queue;
  }

  @Test
  void oldCodeReadsASnapshotWhoseNewFieldsAreUnused() throws IOException {
    var old = restored(queue2After("a"), replica(Queue1.class));
    var upgraded = restored(old, replica(Queue2.class));
    assertThat(upgraded.snapshot().next()).isEqualTo(queue2After("a").snapshot().next());
  }

  @ParameterizedTest
  @ValueSource(strings = {"paused", "attempts", "totals", "tags", "owner"})
  void oldCodeRejectsAFieldThatIsInUse(String field) {
    assertThatThrownBy(() -> restored(queue2After(field), replica(Queue1.class)))
        .hasMessageContaining("has no '" + field + "'");
  }

  /** The initializer of {@code limit} differs from that of {@link Queue2}. */
  static final class Limited implements TypedMachine<Integer, Integer> {
    final List<Queue1.Job> jobs = new ArrayList<>();
    int limit = 3;

    @Override
    public Integer apply(Integer next) {
      return limit = next;
    }
  }

  @Test
  void aFieldThatWasSetToZeroAndAChangedInitializerKeepTheStoredValue() throws IOException {
    var limited = replica(Limited.class);
    limited.apply(1, 1, MachineType.of(Limited.class).encodeCommand(0));
    assertThat(restored(limited, replica(Limited.class)).<Integer>query(q -> q.limit)).isZero();
    assertThatThrownBy(() -> restored(limited, replica(Queue1.class)))
        .hasMessageContaining("has no 'limit'");

    var changed = restored(queue2After("a"), replica(Limited.class));
    assertThat(changed.<Integer>query(queue -> queue.limit)).isZero();
  }

  /** Its timer throws. */
  static final class Broken implements TimedMachine<Broken.Command, Boolean> {
    sealed interface Command {}

    record Reserve() implements Command {}

    record Expire() implements Command {}

    Optional<Instant> due = Optional.empty();
    final List<String> history = new ArrayList<>();

    @Override
    public Boolean apply(Command command, Instant now) {
      if (command instanceof Expire) {
        throw new IllegalStateException("planted");
      }
      due = due.or(() -> Optional.of(now.plusSeconds(1)));
      return history.add("reserved");
    }

    @Override
    public Optional<Timer<Command>> nextTimer() {
      return due.map(time -> new Timer<>(time, new Expire()));
    }
  }

  /** {@link Broken} after the procedure of the manual. */
  static final class Fixed implements TimedMachine<Fixed.Command, Boolean> {
    sealed interface Command {}

    record Reserve() implements Command {}

    record Expire() implements Command {}

    record EnableFix() implements Command {}

    Optional<Instant> due = Optional.empty();
    final List<String> history = new ArrayList<>();
    private boolean isFixed;

    @Override
    public Boolean apply(Command command, Instant now) {
      return switch (command) {
        case EnableFix() -> isFixed = true;
        case Expire() -> isFixed ? expire() : expireWithBug();
        case Reserve() -> {
          due = due.or(() -> Optional.of(now.plusSeconds(1)));
          yield history.add("reserved");
        }
      };
    }

    private boolean expire() {
      due = Optional.empty();
      return history.add("expired");
    }

    private static boolean expireWithBug() {
      throw new IllegalStateException("planted");
    }

    @Override
    public Optional<Timer<Command>> nextTimer() {
      return due.map(time -> new Timer<>(time, new Expire()));
    }
  }

  private final List<byte[]> log = new ArrayList<>();

  private void append(long seconds, Fixed.Command command, StateMachine... nodes) {
    byte[] encoded = MachineType.of(Fixed.class).encodeCommand(command);
    log.add(new LogEntry(seconds * 1000, true, null, encoded).encode());
    for (StateMachine node : nodes) {
      node.apply(log.size(), 1, log.getLast());
    }
  }

  private void catchUp(StateMachine node, int applied) {
    for (int i = applied; i < log.size(); i++) {
      node.apply(i + 1, 1, log.get(i));
    }
  }

  @Test
  void theProcedureForAFailingTimerKeepsAllNodesEqual() throws IOException {
    var first = replica(Broken.class);
    var second = replica(Broken.class);
    var lagging = replica(Broken.class);
    append(1, new Fixed.Reserve(), first, second, lagging);
    append(2, new Fixed.Reserve(), first, second); // The timer fails.

    // The follower that has not applied the failed timer is upgraded first.
    var third = restored(lagging, replica(Fixed.class));
    catchUp(third, 1);
    append(70, new Fixed.Reserve(), first, second, third); // It fails again, on both versions.
    restored(third, second); // An old node can still load the snapshot of an upgraded node.
    var upgradedFirst = restored(first, replica(Fixed.class));
    var upgradedSecond = restored(second, replica(Fixed.class));
    append(80, new Fixed.EnableFix(), upgradedFirst, upgradedSecond, third);
    append(140, new Fixed.Reserve(), upgradedFirst, upgradedSecond, third);
    var added = replica(Fixed.class);
    catchUp(added, 0);

    for (var node : List.of(upgradedFirst, upgradedSecond, third, added)) {
      assertThat(node.<List<String>>query(state -> state.history))
          .containsExactly("reserved", "reserved", "reserved", "expired", "reserved");
      assertThat(node.snapshot().next()).isEqualTo(added.snapshot().next());
    }
  }
}
