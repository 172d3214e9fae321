package dev.trimaran.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("sets system properties")
class ShrinkingTest {

  private final List<List<Integer>> victimsByRun = new ArrayList<>();

  @AfterEach
  void clearProperties() {
    Stream.of("sim.seed", "sim.faults", "sim.shrinkRuns", "sim.shrinkSeconds")
        .forEach(System::clearProperty);
  }

  /** Isolates twenty random nodes, and fails if the faults 4 and 15 both occur. */
  private void needsTwoFaults(Simulation simulation) {
    Randomness random = simulation.randomness();
    List<Integer> rounds = new ArrayList<>();
    List<Integer> victims = new ArrayList<>();
    victimsByRun.add(victims);
    for (int i = 1; i <= 20; i++) {
      int round = i;
      // Like a client, this loop consumes more or fewer random numbers when faults are removed.
      rounds.forEach(_ -> random.nextLong());
      simulation.run(Duration.ofMillis(simulation.faults().draw(() -> random.nextInt(100))));
      simulation
          .faults()
          .inject(() -> {
            rounds.add(round);
            victims.add(1 + random.nextInt(9));
            simulation.network().isolate(new NodeId(victims.getLast()));
          });
    }
    if (rounds.containsAll(List.of(4, 15))) {
      throw new AssertionError("data lost: after " + rounds.size() + " faults");
    }
    if (rounds.size() < 10) {
      throw new AssertionError("a different failure");
    }
  }

  @Test
  void aFailureIsReportedWithItsMinimalFaultsAndTheReplayCommand() {
    assertThatThrownBy(() -> SeedRunner.run(5, 1, this::needsTwoFaults))
        .hasMessageContaining("data lost: after 20 faults\nMinimal list of faults (2 of 20,")
        .hasMessageEndingWith(
            "-Dtest=ShrinkingTest#aFailureIsReportedWithItsMinimalFaultsAndTheReplayCommand"
                + " -Dsim.seed=5 -Dsim.faults=4,15")
        .message()
        .containsPattern("fault 4 at \\d+ ms: isolate node " + victimsByRun.getFirst().get(3))
        .containsPattern("fault 15 at \\d+ ms: isolate node " + victimsByRun.getFirst().get(14));
  }

  @Test
  void theReplayInjectsOnlyTheSelectedFaults() {
    System.setProperty("sim.seed", "5");
    System.setProperty("sim.faults", "4,15");
    assertThatThrownBy(() -> SeedRunner.run(1, 3, this::needsTwoFaults))
        .hasMessageStartingWith("seed 5 ")
        .hasMessageContaining("data lost: after 2 faults\nSelected faults:");
    List<Integer> all = victimsByRun.getFirst();
    assertThat(victimsByRun).containsExactly(all, List.of(all.get(3), all.get(14)));
  }

  @Test
  void invalidPropertiesAreRejected() {
    System.setProperty("sim.faults", "none");
    assertThatThrownBy(() -> SeedRunner.once(1, _ -> {})).hasMessageContaining("needs -Dsim.seed");
    System.setProperty("sim.faults", "4-15");
    assertThatThrownBy(() -> SeedRunner.once(1, _ -> {})).hasMessageContaining("such as 3,7");
    System.setProperty("sim.seed", "5");
    System.setProperty("sim.faults", "21");
    assertThatThrownBy(() -> SeedRunner.once(5, this::needsTwoFaults))
        .hasMessageContaining("the faults 1 to 20");
  }

  @Test
  void shrinkingStopsAtItsLimits() {
    System.setProperty("sim.shrinkRuns", "3");
    assertThatThrownBy(() -> SeedRunner.once(5, this::needsTwoFaults))
        .hasMessageContaining("Shrinking stopped after 3 runs");
    assertThat(victimsByRun).hasSize(4);
    System.setProperty("sim.shrinkSeconds", "0");
    assertThatThrownBy(() -> SeedRunner.once(5, this::needsTwoFaults))
        .hasMessageContaining("Shrinking stopped after 0 runs");
  }

  @Test
  void aReducedRunThatNeverEndsIsAbandoned() {
    Consumer<Simulation> waitsForTheFault =
        simulation -> {
          List<String> faults = new ArrayList<>();
          simulation.faults().inject(() -> faults.add("injected"));
          while (faults.isEmpty()) {
            simulation.at(Duration.ZERO, () -> {});
            simulation.step();
          }
          throw new AssertionError("broken");
        };
    ScenarioRun failed = ScenarioRun.of(new Simulation(1), waitsForTheFault);
    var limits = new FailureReport.Limits(10, Duration.ofHours(1), 100);
    assertThat(FailureReport.shrink(failed, waitsForTheFault, limits))
        .hasMessageContaining("Minimal list of faults (1 of 1,");
  }

  @Test
  void aFailureThatDoesNotRecurIsNotShrunk() {
    List<Long> runs = new ArrayList<>();
    Consumer<Simulation> failsOnce =
        simulation -> {
          simulation.faults().inject(() -> runs.add(simulation.seed()));
          simulation.network().isolate(new NodeId(2));
          assertThat(runs).hasSizeGreaterThan(1);
        };
    assertThatThrownBy(() -> SeedRunner.once(1, failsOnce))
        .hasMessageContaining("not deterministic")
        .hasMessageContaining("shrinking cannot remove:\n  at 0 ms: isolate node 2");
  }

  @Test
  void aPassingSeedRunsOnceWithAnUnchangedRandomSequence() {
    List<Long> drawn = new ArrayList<>();
    SeedRunner.once(
        9,
        simulation -> {
          Randomness random = simulation.randomness();
          simulation.faults().inject(() -> drawn.add((long) random.nextInt(1000)));
          drawn.add(simulation.faults().draw(random::nextLong));
          drawn.add(random.nextLong());
        });
    Randomness expected = new SeededRandomness(9).split();
    assertThat(drawn)
        .containsExactly((long) expected.nextInt(1000), expected.nextLong(), expected.nextLong());
  }
}
