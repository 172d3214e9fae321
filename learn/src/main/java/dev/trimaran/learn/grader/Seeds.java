package dev.trimaran.learn.grader;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.simulation.Shrinker;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs a test with many random seeds. Each seed generates a plan, which is a list of actions such
 * as faults and requests. If a plan violates a rule, the plan is shortened by removing actions for
 * as long as the same rule is still violated. The shortened plan is then replayed to record a
 * readable trace ({@link Story}) for the learner.
 */
public final class Seeds {

  /** The number of seeds that a step normally runs, starting with seed 1. */
  public static final int DEFAULT_SEED_COUNT = 1000;

  private static final int MAX_SHRINK_ATTEMPTS = 400;

  /**
   * Executes a plan. The implementation must accept any plan from which some actions have been
   * removed.
   */
  @FunctionalInterface
  public interface PlanRunner<A> {
    void play(long seed, List<A> plan, Story story);
  }

  private Seeds() {}

  public static <A> void run(
      Attempt attempt, int count, Function<Randomness, List<A>> planner, PlanRunner<A> play) {
    long first = attempt.onlySeed().orElse(1);
    int seeds = attempt.onlySeed().isPresent() ? 1 : count;
    for (int i = 0; i < seeds && attempt.mode() != Attempt.Mode.ONCE; i++) {
      long seed = first + i;
      List<A> plan = planner.apply(new SeededRandomness(seed));
      Function<List<A>, Optional<Rule>> trial = part -> violatedRule(attempt, seed, part, play);
      Optional<Rule> rule = trial.apply(plan);
      if (rule.isPresent()) {
        List<A> shortest =
            Shrinker.shrink(plan, MAX_SHRINK_ATTEMPTS, part -> trial.apply(part).equals(rule));
        attempt.startRun(seed, true);
        play.play(seed, shortest, attempt.story());
        throw new Violation(
            CodeRules.DETERMINISM,
            "this seed violated " + rule.get().name() + ", but passed when it was replayed");
      }
    }
    if (attempt.mode() != Attempt.Mode.GRADE) {
      attempt.startRun(first, true);
      play.play(first, planner.apply(new SeededRandomness(first)), attempt.story());
    }
    attempt.note("%d %s", seeds, seeds == 1 ? "seed" : "seeds");
  }

  private static <A> Optional<Rule> violatedRule(
      Attempt attempt, long seed, List<A> plan, PlanRunner<A> play) {
    attempt.startRun(seed, false);
    try {
      play.play(seed, plan, Story.silent());
      return Optional.empty();
    } catch (RuntimeException | AssertionError e) {
      return Optional.of(attempt.violation(e).rule());
    }
  }
}
