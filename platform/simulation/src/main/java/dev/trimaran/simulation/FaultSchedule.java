package dev.trimaran.simulation;

import dev.trimaran.base.port.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The faults of one run. A scenario passes its random faults to {@link #inject}, so that {@link
 * SeedRunner} can remove the faults that a failure does not need.
 *
 * <pre>{@code
 * simulation.run(simulation.faults().draw(() -> Duration.ofMillis(random.nextInt(500))));
 * simulation.faults().inject(() -> simulation.crash(nodes.get(random.nextInt(nodes.size()))));
 * }</pre>
 *
 * <p>Faults and clients share {@link Simulation#randomness}, so removing one fault would change
 * every later choice. To prevent that, the schedule records the random numbers that each fault
 * draws. In a reduced run, each remaining fault receives its recorded numbers, and so keeps its
 * kind, its target and its duration. Neither method changes a run from which nothing is removed.
 */
public final class FaultSchedule {

  private static final int MAX_LISTED_ACTIONS = 6;
  private static final int MAX_FIXED_FAULTS = 20;

  /** One call of {@link #inject} or {@link #draw}, with the random numbers that it consumed. */
  private static final class Step {
    final long nanos;
    final List<Long> numbers = new ArrayList<>();
    final List<String> actions = new ArrayList<>();

    /** The numbers of the same step in the original run, which this step receives again. */
    final List<Long> recorded;

    boolean ran;

    Step(long nanos, List<Long> recorded) {
      this.nanos = nanos;
      this.recorded = recorded;
    }
  }

  private final Scheduler scheduler;
  private final Randomness source;
  private final List<Step> faults = new ArrayList<>();
  private final List<Step> draws = new ArrayList<>();
  private final List<String> fixedFaults = new ArrayList<>();
  private int unlistedFixedFaults;
  private @Nullable Step current;

  /** The schedule of the run that this run reduces, or null if no fault is removed. */
  private @Nullable FaultSchedule original;

  private Set<Integer> kept = Set.of();

  /** The generator that {@link Simulation#randomness} returns. */
  final Randomness randomness =
      new Randomness() {
        @Override
        public long nextLong() {
          return substitute(source.nextLong());
        }

        @Override
        public int nextInt(int bound) {
          // The bound may differ from the recorded one, for example if fewer nodes are running.
          return Math.floorMod(substitute(source.nextInt(bound)), bound);
        }
      };

  FaultSchedule(Scheduler scheduler, Randomness source) {
    this.scheduler = scheduler;
    this.source = source;
  }

  /**
   * Runs {@code fault}, unless it has been removed from this run. The calls of this method are
   * numbered from 1. The action may also repair a fault, or do nothing. The scenario must remain
   * valid if any of these actions is omitted. A nested call is part of the enclosing fault.
   */
  public void inject(Runnable fault) {
    if (current != null) {
      fault.run();
      return;
    }
    Step step = begin(faults, original == null ? List.of() : original.faults);
    try {
      if (original == null || kept.contains(faults.size())) {
        step.ran = true;
        fault.run();
      }
    } finally {
      end(step);
    }
  }

  /**
   * Makes a random choice that must stay the same when faults are removed, such as the delay until
   * the next fault.
   */
  public <T> T draw(Supplier<T> choice) {
    if (current != null) {
      return choice.get();
    }
    Step step = begin(draws, original == null ? List.of() : original.draws);
    try {
      return choice.get();
    } finally {
      end(step);
    }
  }

  /**
   * Adds to the description of the fault that is being injected, and does nothing at other times.
   * The actions of {@link Simulation}, {@link NetworkFaults} and {@link DiskFaults} describe
   * themselves.
   */
  public void describe(String action) {
    if (current != null) {
      current.actions.add(action);
    }
  }

  /** Like {@link #describe}, but also lists a fault that occurs outside of {@link #inject}. */
  void describeFault(String action) {
    if (current != null) {
      describe(action);
    } else if (fixedFaults.size() < MAX_FIXED_FAULTS) {
      fixedFaults.add(at(scheduler.now()) + action);
    } else {
      unlistedFixedFaults++;
    }
  }

  /** Restricts this run, which must not have started, to some of the faults of an earlier run. */
  void keepOnly(FaultSchedule earlier, List<Integer> numbers) {
    original = earlier;
    kept = Set.copyOf(numbers);
  }

  /** Returns the numbers of the faults that have been injected. */
  List<Integer> injected() {
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < faults.size(); i++) {
      if (faults.get(i).ran) {
        numbers.add(i + 1);
      }
    }
    return numbers;
  }

  /** Returns the time and the actions of a fault. */
  String description(int number) {
    Step step = faults.get(number - 1);
    List<String> actions = step.actions;
    String text = String.join(", ", actions.stream().limit(MAX_LISTED_ACTIONS).toList());
    return at(step.nanos)
        + (actions.isEmpty() ? "no description" : text)
        + (actions.size() > MAX_LISTED_ACTIONS ? ", ..." : "");
  }

  /** Returns the faults that occurred outside of {@link #inject} and cannot be removed. */
  List<String> fixedFaults() {
    List<String> lines = new ArrayList<>(fixedFaults);
    if (unlistedFixedFaults > 0) {
      lines.add("and " + unlistedFixedFaults + " more");
    }
    return lines;
  }

  private static String at(long nanos) {
    return "at " + nanos / 1_000_000 + " ms: ";
  }

  private Step begin(List<Step> steps, List<Step> originalSteps) {
    int index = steps.size();
    Step step =
        new Step(
            scheduler.now(),
            index < originalSteps.size() ? originalSteps.get(index).numbers : List.of());
    steps.add(step);
    current = step;
    return step;
  }

  /**
   * Consumes as many numbers as the original step did, so that the clients' choices stay aligned.
   */
  private void end(Step step) {
    for (int i = step.numbers.size(); i < step.recorded.size(); i++) {
      source.nextLong();
    }
    current = null;
  }

  private long substitute(long fresh) {
    if (current == null) {
      return fresh;
    }
    int index = current.numbers.size();
    long number = index < current.recorded.size() ? current.recorded.get(index) : fresh;
    current.numbers.add(number);
    return number;
  }
}
