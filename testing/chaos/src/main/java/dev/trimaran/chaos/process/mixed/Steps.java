package dev.trimaran.chaos.process.mixed;

import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.mixed.Step.Change;
import dev.trimaran.chaos.process.mixed.Step.Target;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Generates the steps of a schedule. The same seed always gives the same steps. */
final class Steps {

  /** The initial size of a random schedule, and its minimum: three nodes tolerate a failure. */
  static final int MIN_NODES = 3;

  static final int MAX_NODES = 5;

  private static final int MAX_DELAY_MILLIS = 300;
  private static final List<Target> TARGETS =
      List.of(
          Target.KV_LEADER,
          Target.EVENTS_LEADER,
          Target.CACHE_CONTROLLER,
          Target.CACHE_PRIMARY,
          Target.ANY);

  /**
   * Draws values without replacement, and starts again when all are used. Unlike independent draws,
   * this covers every value even in a short run.
   */
  private final class Deck<T> {

    private final List<T> values;
    private final List<T> remaining = new ArrayList<>();

    Deck(List<T> values) {
      this.values = values;
    }

    T draw() {
      if (remaining.isEmpty()) {
        remaining.addAll(values);
        Collections.shuffle(remaining, random);
      }
      return remaining.removeLast();
    }
  }

  private final SplittableRandom random;
  private final @Nullable Deck<FaultKind> faults;
  private final Deck<Change> changes;
  private final Deck<Target> targets = new Deck<>(TARGETS);
  private final Deck<Boolean> hitsChangingNode = new Deck<>(List.of(true, false, false));
  private int size = MIN_NODES;

  /**
   * Creates a generator.
   *
   * @param changesMembers whether {@link #next} includes membership changes
   */
  Steps(long seed, List<FaultKind> kinds, boolean changesMembers) {
    random = new SplittableRandom(seed);
    faults = kinds.isEmpty() ? null : new Deck<>(kinds);
    List<Change> mix = new ArrayList<>();
    if (changesMembers) {
      mix.addAll(List.of(Change.ADD, Change.REMOVE, Change.REPLACE));
    }
    if (!changesMembers || !kinds.isEmpty()) {
      mix.addAll(List.of(Change.NONE, Change.NONE, Change.NONE));
    }
    changes = new Deck<>(mix);
  }

  /** Returns the next step of a random schedule, which keeps the size within its limits. */
  Step next() {
    Change change = changes.draw();
    if (change == Change.ADD && size == MAX_NODES) {
      change = Change.REMOVE;
    } else if (change == Change.REMOVE && size == MIN_NODES) {
      change = Change.ADD;
    }
    Step step = step(change, 1, TARGETS.get(random.nextInt(TARGETS.size())));
    size = step.sizeAfter(size);
    return step;
  }

  /**
   * Returns the steps that take a cluster from 1 node to 3, 5 and 3 nodes, and then replace each of
   * these three. One of the nodes that leave the cluster of five is the key-value store's leader.
   */
  List<Step> replaceEveryMachine() {
    return List.of(
        step(Change.ADD, 2, Target.ANY),
        step(Change.ADD, 2, Target.ANY),
        step(Change.REMOVE, 2, Target.KV_LEADER),
        step(Change.REPLACE, 1, Target.OLDEST),
        step(Change.REPLACE, 1, Target.OLDEST),
        step(Change.REPLACE, 1, Target.OLDEST));
  }

  private Step step(Change change, int count, Target departing) {
    boolean hitsChange = change != Change.NONE && hitsChangingNode.draw();
    return new Step(
        change,
        count,
        departing,
        faults == null ? null : faults.draw(),
        hitsChange ? Target.CHANGING : targets.draw(),
        Duration.ofMillis(change == Change.NONE ? 0 : random.nextInt(MAX_DELAY_MILLIS)));
  }
}
