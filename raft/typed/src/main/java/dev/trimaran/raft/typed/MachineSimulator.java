package dev.trimaran.raft.typed;

import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Tests a {@link TypedMachine} with random commands, in virtual time and with any test framework.
 *
 * <p>For each seed, 200 commands run twice on a single machine, and once more with a restore from a
 * snapshot before every command. They then run on three simulated nodes with power failures,
 * network partitions, wrong clocks and frequent snapshots. The test fails if results or states
 * differ, if {@code apply} throws an exception, if the invariant fails, or if the invariant or the
 * generator changes the state.
 *
 * <p>On the nodes, every second command has an ID and is repeated, and a listener follows each
 * node. For a {@link TimedMachine}, time skips ahead to the next timer after every ten commands,
 * and the test also fails if a command does not remove its timer.
 *
 * <p>A failure is an {@link AssertionError} that names the seed. The system property {@code
 * sim.seed} runs only that seed. The test cannot detect a dependency on something that is constant
 * while it runs, such as the date, the locale or the iteration order of {@code Set.of}.
 */
public final class MachineSimulator {

  private static final int DEFAULT_SEEDS = 5;
  private static final int COMMANDS = 200;

  private MachineSimulator() {}

  /**
   * Tests a machine with the seeds 1 to 5.
   *
   * @param commands creates a command, using only the given source of randomness
   * @param invariant inspects the state after every command, and throws if it is wrong
   */
  public static <M extends TypedMachine<C, R>, C, R> void check(
      Class<M> machine,
      Function<RandomGenerator, ? extends C> commands,
      Consumer<? super M> invariant) {
    check(machine, commands, invariant, 1, DEFAULT_SEEDS);
  }

  /** Tests a machine with {@code seeds} consecutive seeds, starting at {@code firstSeed}. */
  public static <M extends TypedMachine<C, R>, C, R> void check(
      Class<M> machine,
      Function<RandomGenerator, ? extends C> commands,
      Consumer<? super M> invariant,
      long firstSeed,
      int seeds) {
    MachineType<M, C, R> type = MachineType.of(machine);
    SeedRunner.run(
        firstSeed,
        seeds,
        simulation -> {
          var random = new SplittableRandom(simulation.seed());
          List<byte[]> encoded =
              Stream.generate(() -> type.encodeCommand(commands.apply(random)))
                  .limit(COMMANDS)
                  .toList();
          run(new Scenario<>(type, encoded, invariant), simulation);
        });
  }

  /**
   * Tests a machine with the seeds 1 to 5, and with commands that depend on its state, such as the
   * confirmation of an existing reservation.
   *
   * @param commands creates a command for a state, which it must not change, using only the given
   *     source of randomness. As with a real client, the state may be outdated by the time that the
   *     command is applied.
   * @param invariant inspects the state after every command, and throws if it is wrong
   */
  public static <M extends TypedMachine<C, R>, C, R> void check(
      Class<M> machine,
      BiFunction<? super M, RandomGenerator, ? extends C> commands,
      Consumer<? super M> invariant) {
    check(machine, commands, invariant, 1, DEFAULT_SEEDS);
  }

  /** Tests a machine with commands that depend on its state, and with consecutive seeds. */
  public static <M extends TypedMachine<C, R>, C, R> void check(
      Class<M> machine,
      BiFunction<? super M, RandomGenerator, ? extends C> commands,
      Consumer<? super M> invariant,
      long firstSeed,
      int seeds) {
    MachineType<M, C, R> type = MachineType.of(machine);
    SeedRunner.run(
        firstSeed,
        seeds,
        simulation -> {
          var random = new SplittableRandom(simulation.seed());
          Scenario.Commands<M> generated =
              (position, state) -> type.encodeCommand(commands.apply(state, random));
          run(new Scenario<>(type, COMMANDS, generated, invariant), simulation);
        });
  }

  private static <M extends TypedMachine<C, R>, C, R> void run(
      Scenario<M, C, R> scenario, Simulation simulation) {
    scenario.runAlone();
    new ClusterScenario<>(scenario, simulation).run();
  }
}
