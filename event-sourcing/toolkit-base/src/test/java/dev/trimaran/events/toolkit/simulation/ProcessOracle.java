package dev.trimaran.events.toolkit.simulation;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.Stuck;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Compares the inputs of each process with a sequential model of the log (rules 1, 10, 14 and 16).
 */
final class ProcessOracle {
  private final Simulation world;

  /** The events that end a process, including those that the log has lost. */
  final Set<String> endings = new HashSet<>();

  /** The processes that an event has made stuck after their end. */
  private final Set<String> restarted = new HashSet<>();

  ProcessOracle(Simulation world) {
    this.world = world;
  }

  void deciding(Billing.Note note, Instance.Job job) {
    world.require(
        !world.erasures.mustHaveEnded(note.order(), job),
        "rule 14: process " + note.order() + " decides after its erasure");
  }

  void stuckAfterEnd(Stuck stuck) {
    String order = stuck.key();
    restarted.add(order);
    List<StoredStep> steps = StoredStep.of(world.log, order);
    // The log may have lost the steps and events that the report refers to.
    world.require(
        order,
        !world.ignoresEventsAfterEnd
            && (!world.log.losses.isEmpty()
                || (endings.contains(steps.getLast().name()) && !restarts(order, steps).isEmpty())),
        "rule 16: process " + order + " is stuck without a reason: " + stuck);
  }

  /** Returns the events without a step that have the type of the process's first input. */
  private List<String> restarts(String order, List<StoredStep> steps) {
    Map<String, String> types = new HashMap<>();
    for (RecordedEvent event : world.log.written("order-" + order)) {
      types.put("" + ((Shop.Event) Release.decode(event)).number(), event.type());
    }
    String first = types.get(steps.getFirst().name());
    steps.forEach(step -> types.remove(step.name()));
    return types.keySet().stream()
        .filter(input -> Objects.equals(types.get(input), first))
        .toList();
  }

  /** An operator's erasure ends a process in another way, after which no event is reported. */
  private void checkRestarts(String order, List<StoredStep> steps, Expectation expected) {
    world.require(
        order,
        world.ignoresEventsAfterEnd
            || restarted.contains(order)
            || world.erasures.hasErasedSteps(order)
            || expected.optional.containsAll(restarts(order, steps)),
        "rule 16: the ended process " + order + " has dropped " + restarts(order, steps));
  }

  void check(String order) {
    List<StoredStep> steps = StoredStep.of(world.log, order);
    List<String> actual = new ArrayList<>();
    Set<String> stale = new HashSet<>();
    boolean hasEnded = false;
    int sent = 0;
    for (StoredStep step : steps) {
      world.require(order, !hasEnded, "process " + order + " continues after its end");
      // Without a guard, a running call can store a step whose predecessor the log has just lost.
      world.require(
          order,
          step.commands().getFirst().sent() == sent || world.log.isStale(step.position()),
          "rule 14: process " + order + " decided " + step.name() + " on a partial state");
      sent += step.commands().size();
      hasEnded = endings.contains(step.name());
      if (world.log.isStale(step.position())) {
        stale.add(step.name());
      }
      if (!step.isForRejection()) {
        actual.add(step.name());
      }
    }

    var expected = new Expectation(world, Shop.Kind.PROCESS, order);
    // Without a guard, a running call can store a step for an event that the log has just lost.
    List<String> lost =
        actual.stream()
            .filter(input ->
                stale.contains(input) && !isFine(input) && !expected.inputs.contains(input))
            .toList();
    actual.removeAll(lost);
    // A lost or late event sets and cancels deadlines at an unknown point.
    if (lost.isEmpty() && Collections.disjoint(expected.late, actual)) {
      addFines(order, actual, expected);
    } else {
      actual.removeIf(ProcessOracle::isFine);
    }
    expected.inputs.stream().filter(world.operator::maySkipInput).forEach(expected.optional::add);
    if (hasEnded) {
      checkRestarts(order, steps, expected);
    }
    if (hasEnded || world.erasures.hasErasedSteps(order)) {
      allowEnd(actual, expected);
    }
    world.require(
        order,
        expected.isMetBy(actual),
        "process " + order + " has " + actual + " instead of " + expected);
  }

  private static boolean isFine(String input) {
    return input.startsWith(Billing.FINE);
  }

  /** An ended process receives neither later inputs nor late ones. */
  private static void allowEnd(List<String> actual, Expectation expected) {
    expected.optional.addAll(expected.late);
    expected.inputs.reversed().stream()
        .takeWhile(input -> !actual.contains(input) || expected.late.contains(input))
        .forEach(expected.optional::add);
  }

  /** Inserts each deadline before the first event that was recorded after it was due. */
  private void addFines(String order, List<String> delivered, Expectation expected) {
    Instant due = Instant.MAX;
    String fine = "";
    for (RecordedEvent recorded : world.log.written("order-" + order)) {
      var event = (Shop.Event) Release.decode(recorded);
      String input = "" + event.number();
      if (!due.isAfter(recorded.created())) {
        expected.inputs.add(expected.inputs.indexOf(input), fine);
        due = Instant.MAX;
      }
      if (delivered.contains(input) && !(event instanceof Shop.Signed)) {
        due = event instanceof Shop.Billed billed ? billed.due(recorded.created()) : Instant.MAX;
        fine = Billing.FINE + input;
      }
    }
    if (due.isBefore(Instant.MAX)) {
      expected.inputs.add(fine);
    }
  }
}
