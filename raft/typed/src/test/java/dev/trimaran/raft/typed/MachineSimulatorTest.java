package dev.trimaran.raft.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.typed.Bank.Deposit;
import dev.trimaran.raft.typed.Bank.Withdraw;
import dev.trimaran.raft.typed.DeterminismCheckTest.Action;
import dev.trimaran.raft.typed.DeterminismCheckTest.Mixed;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MachineSimulatorTest {

  @Test
  @Tag("slow")
  void acceptsACorrectMachine() {
    MachineSimulator.check(
        Bank.class,
        random ->
            random.nextBoolean()
                ? new Deposit("ann", random.nextInt(100))
                : new Withdraw("ann", random.nextInt(100)),
        bank -> assertThat(bank.balance("ann")).isNotNegative());
  }

  static final class ReadsTheClock implements TypedMachine<Integer, Long> {
    long time;

    @Override
    public Long apply(Integer n) {
      time = System.nanoTime();
      return 0L;
    }
  }

  static final class StaticField implements TypedMachine<Integer, Long> {
    static long sum;

    @Override
    public Long apply(Integer n) {
      return sum += n;
    }
  }

  static final class TransientField implements TypedMachine<Integer, Long> {
    transient long sum;

    @Override
    public Long apply(Integer n) {
      return sum += n;
    }
  }

  static final class SharedView implements TypedMachine<Integer, Long> {
    List<Integer> current = new ArrayList<>();
    final List<List<Integer>> all = new ArrayList<>();

    @Override
    public Long apply(Integer n) {
      if (all.isEmpty()) {
        all.add(Collections.unmodifiableList(current));
      }
      current.add(n);
      return 0L;
    }
  }

  static final class HashOrder implements TypedMachine<Integer, Long> {
    Set<Integer> seen = Set.of();

    @Override
    public Long apply(Integer n) {
      if (seen.isEmpty()) {
        seen = new HashSet<>();
      }
      seen.add(n);
      return (long) seen.iterator().next();
    }
  }

  static final class Divides implements TypedMachine<Integer, Long> {

    @Override
    public Long apply(Integer n) {
      return 1L / n;
    }
  }

  private static <M extends TypedMachine<Integer, Long>> void finds(Class<M> machine, String text) {
    assertThatThrownBy(
            () -> MachineSimulator.check(machine, random -> random.nextInt(20), state -> {}))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll(text, "-Dsim.seed=1");
  }

  /** Its timer is due after a day, and stays. */
  static final class KeepsItsTimer implements TimedMachine<Integer, Long> {
    Optional<Instant> due = Optional.empty();

    @Override
    public Long apply(Integer n, Instant now) {
      due = due.or(() -> Optional.of(now.plus(Duration.ofDays(1))));
      return 0L;
    }

    @Override
    public Optional<Timer<Integer>> nextTimer() {
      return due.map(time -> new Timer<>(time, 0));
    }
  }

  @Test
  void findsATimerThatItsCommandDoesNotRemove() {
    finds(KeepsItsTimer.class, "let the command remove its timer");
  }

  @Test
  @Tag("seeded")
  void passesAMachineWithTimers() {
    MachineSimulator.check(
        Seats.class,
        random ->
            random.nextInt(20) == 0
                ? new Seats.Confirm("s" + random.nextInt(30), "ann")
                : new Seats.Reserve("s" + random.nextInt(30), "ann"),
        seats -> assertThat(seats.customers).hasSizeLessThanOrEqualTo(30),
        Seeds.first(),
        2);
  }

  /** A random number never matches a ticket, so only the state can reveal the bug. */
  static final class Tickets implements TypedMachine<Long, Boolean> {
    long open = 1L << 40;
    int redeemed;

    @Override
    public Boolean apply(Long ticket) {
      if (ticket == open) {
        open++;
        redeemed++;
      }
      return ticket == open - 1;
    }
  }

  @Test
  void generatesCommandsFromTheStateOfEachRun() {
    assertThatThrownBy(() ->
            MachineSimulator.check(
                Tickets.class,
                (tickets, random) -> tickets.open,
                tickets -> assertThat(tickets.redeemed).isLessThan(150)))
        .hasMessageContaining("command 150,");

    Set<Integer> inCluster = new HashSet<>();
    var type = MachineType.of(Tickets.class);
    var scenario =
        new Scenario<>(
            type,
            40,
            (position, tickets) -> type.encodeCommand(tickets.open),
            tickets -> inCluster.add(tickets.redeemed));
    new ClusterScenario<>(scenario, new Simulation(1)).run();
    assertThat(inCluster).contains(1, 2, 3);
  }

  @Test
  void findsNondeterminism() {
    finds(ReadsTheClock.class, "is not deterministic; look for");
    finds(StaticField.class, "is not deterministic; look for");
    finds(DeterminismCheckTest.RandomStart.class, "is not deterministic; look for");
  }

  @ParameterizedTest
  @EnumSource(names = {"MILLISECONDS", "COIN", "IDENTITY_ORDER", "RANDOM_TIMER", "RANDOM_DELAY"})
  void findsWhatANodeFinds(Action action) {
    assertThatThrownBy(() -> MachineSimulator.check(Mixed.class, random -> action, state -> {}))
        .hasMessageContaining("is not deterministic; look for");
  }

  @Test
  void findsAnAccessorThatChangesTheState() {
    assertThatThrownBy(() ->
            MachineSimulator.check(
                Mixed.class, random -> Action.NOTHING, state -> state.count("a")))
        .hasMessageContaining("the invariant must not change the state of Mixed");
    assertThatThrownBy(() ->
            MachineSimulator.check(
                Mixed.class, (state, random) -> Action.values()[state.count("a")], state -> {}))
        .hasMessageContaining("the generator must not change the state of Mixed");
  }

  @Test
  void findsStateThatDoesNotSurviveASnapshot() {
    finds(TransientField.class, "does not survive a snapshot; look for");
    finds(SharedView.class, "does not survive a snapshot; look for");
    finds(HashOrder.class, "does not survive a snapshot; look for");
  }

  @Test
  void findsExceptionsAndBrokenInvariants() {
    finds(Divides.class, "ArithmeticException");
    assertThatThrownBy(() ->
            MachineSimulator.check(
                Words.class,
                random -> "a",
                state -> assertThat(state.words).hasSizeLessThan(3),
                7,
                1))
        .hasMessageContainingAll("command 3, a, failed", "-Dsim.seed=7");
  }

  @Test
  void theClusterRestoresSnapshotsAndComparesItsNodes() {
    var type = MachineType.of(TransientField.class);
    var scenario =
        new Scenario<>(
            type, Stream.generate(() -> type.encodeCommand(1)).limit(200).toList(), state -> {});
    assertThatThrownBy(() -> new ClusterScenario<>(scenario, new Simulation(1)).run())
        .hasMessageContaining("Two nodes differ");
  }
}
