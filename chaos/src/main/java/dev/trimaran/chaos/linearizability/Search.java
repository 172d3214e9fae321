package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.history.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A depth-first search for a valid order (a linearization) of the operations on one key.
 *
 * <p>An operation is <em>closed</em> if its client received a response, and <em>open</em> if its
 * outcome is unknown. The order must contain all closed operations. Open operations are optional,
 * and are tried last because most of them are not needed. An operation can come next in the order
 * only if no other remaining operation completed before it was invoked.
 *
 * <p>Equivalent open operations (see {@link EquivalentOperations}) are tried only in order of
 * invocation. Without this rule, n such operations would produce 2^n search states.
 */
final class Search<S> {

  enum Result {
    FOUND,
    EXHAUSTED,
    GIVEN_UP
  }

  /**
   * One level of the depth-first search: a search state and the successor states to try from it.
   */
  private static final class Step<S> {
    final Configuration<S> configuration;
    final List<Operation> candidates = new ArrayList<>();
    final List<Configuration<S>> next = new ArrayList<>();
    int placed;
    int tried;

    Step(Configuration<S> configuration) {
      this.configuration = configuration;
    }
  }

  private final Specification<S> specification;
  private final List<Operation> closed = new ArrayList<>();
  private final List<Operation> open = new ArrayList<>();

  /** For each open operation, the index of the previous equivalent operation, or -1. */
  private final int[] previousEquivalent;

  private final Set<Configuration<S>> seen = new HashSet<>();
  private final Deque<Step<S>> path = new ArrayDeque<>();
  private List<Operation> longest = List.of();
  private int longestPlaced = -1;
  private S longestState;

  Search(Specification<S> specification, History history) {
    this.specification = specification;
    this.longestState = specification.initial();
    for (Operation operation : history.operations()) {
      if (operation.outcome() == Outcome.OK) {
        closed.add(operation);
      } else if (operation.outcome() == Outcome.INFO && !operation.command().isReadOnly()) {
        open.add(operation);
      }
    }
    this.previousEquivalent = EquivalentOperations.earlier(history.operations(), open);
  }

  Result run(long maxConfigurations, long deadlineNanos) {
    push(Configuration.initial(specification.initial()));
    while (!path.isEmpty()) {
      Step<S> step = path.getLast();
      if (step.configuration.base() == closed.size()) {
        return Result.FOUND;
      }
      if (step.tried == step.next.size()) {
        recordDeadEnd(step);
        path.removeLast();
      } else {
        Configuration<S> next = step.next.get(step.tried++);
        if (seen.add(next)) {
          push(next);
        }
      }
      if (seen.size() >= maxConfigurations
          || ((seen.size() & 1023) == 0 && System.nanoTime() - deadlineNanos > 0)) {
        return Result.GIVEN_UP;
      }
    }
    return Result.EXHAUSTED;
  }

  long configurations() {
    return seen.size() + 1L;
  }

  /** Returns the longest valid order found for a prefix of the history. */
  List<Operation> longest() {
    return longest;
  }

  /** Returns the state after the order returned by {@link #longest()}. */
  S longestState() {
    return longestState;
  }

  private void push(Configuration<S> configuration) {
    Step<S> step = new Step<>(configuration);
    long firstReturn = Operation.NEVER;
    int placed = configuration.base();
    boolean isDeadEnd = false;
    for (int i = configuration.base(); i < closed.size(); i++) {
      Operation operation = closed.get(i);
      if (configuration.hasClosed(i)) {
        placed++;
        continue;
      }
      if (operation.invoked() > firstReturn) {
        break;
      }
      firstReturn = Math.min(firstReturn, operation.ended());
      S state = specification.after(configuration.state(), operation);
      if (state != null) {
        step.candidates.add(operation);
        step.next.add(configuration.withClosed(i, state));
      } else if (specification.isTooLate(configuration.state(), operation)) {
        isDeadEnd = true;
      }
    }
    if (isDeadEnd) {
      step.candidates.clear();
      step.next.clear();
    } else {
      addOpenCandidates(configuration, firstReturn, step);
    }
    step.placed = placed;
    path.addLast(step);
  }

  private void addOpenCandidates(Configuration<S> configuration, long firstReturn, Step<S> step) {
    for (int i = 0; i < open.size(); i++) {
      Operation operation = open.get(i);
      if (operation.invoked() > firstReturn) {
        return;
      }
      int equivalentIndex = previousEquivalent[i];
      if (!configuration.hasOpen(i)
          && (equivalentIndex < 0 || configuration.hasOpen(equivalentIndex))) {
        S state = specification.after(configuration.state(), operation);
        if (state != null && !state.equals(configuration.state())) {
          step.candidates.add(operation);
          step.next.add(configuration.withOpen(i, state));
        }
      }
    }
  }

  /**
   * Saves the current order of operations, which cannot be extended, if it is the longest so far.
   */
  private void recordDeadEnd(Step<S> end) {
    if (end.placed <= longestPlaced) {
      return;
    }
    longestPlaced = end.placed;
    longestState = end.configuration.state();
    longest = new ArrayList<>(path.size());
    for (Step<S> step : path) {
      if (step != end) {
        longest.add(step.candidates.get(step.tried - 1));
      }
    }
  }
}
