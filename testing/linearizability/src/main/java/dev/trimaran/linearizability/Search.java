package dev.trimaran.linearizability;

import dev.trimaran.linearizability.Call.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * A depth-first search for a valid order (a linearization) of the operations on one key.
 *
 * <p>An operation is <em>closed</em> if its client received a response, and <em>open</em> if its
 * outcome is unknown. The order must contain all closed operations. Open operations are optional,
 * and are tried last because most of them are not needed. An operation can come next in the order
 * only if no other remaining operation completed before it was invoked.
 *
 * <p>Equivalent open operations (see {@link Specification#equivalence}) are tried only in order of
 * invocation, because the earlier one can take effect wherever the later one could. Without this
 * rule, n such operations would produce 2^n search states.
 */
final class Search<S, O, R> {

  enum Status {
    FOUND,
    EXHAUSTED,
    ABANDONED
  }

  /**
   * The result of a search.
   *
   * @param calls the history that was searched
   * @param states the number of configurations visited
   * @param order the longest valid order that ended in a dead end
   * @param state the state after that order
   */
  record Result<S, O, R>(
      Status status, List<Call<O, R>> calls, long states, List<Call<O, R>> order, S state) {}

  /**
   * One level of the depth-first search: a search state and the successor states to try from it.
   */
  private final class Step {
    final Configuration<S> configuration;
    final List<Call<O, R>> candidates = new ArrayList<>();
    final List<Configuration<S>> next = new ArrayList<>();
    int placed;
    int tried;

    Step(Configuration<S> configuration) {
      this.configuration = configuration;
    }
  }

  private final Specification<S, O, R> specification;
  private final List<Call<O, R>> calls;
  private final List<Call<O, R>> closed = new ArrayList<>();
  private final List<Call<O, R>> open = new ArrayList<>();

  /** For each open operation, the index of the previous equivalent operation, or -1. */
  private final int[] previousEquivalent;

  private final Set<Configuration<S>> seen = new HashSet<>();
  private final Deque<Step> path = new ArrayDeque<>();
  private List<Call<O, R>> longest = List.of();
  private int longestPlaced = -1;
  private S longestState;

  /** Creates a search of {@code calls}, which must be in order of invocation. */
  Search(Specification<S, O, R> specification, List<Call<O, R>> calls) {
    this.specification = specification;
    this.calls = calls;
    this.longestState = specification.initial();
    for (Call<O, R> call : calls) {
      if (call.outcome() == Outcome.OK) {
        closed.add(call);
      } else if (call.outcome() == Outcome.UNKNOWN && !specification.isReadOnly(call.operation())) {
        open.add(call);
      }
    }
    this.previousEquivalent = new int[open.size()];
    Function<O, Object> equivalence = specification.equivalence(calls);
    Map<Object, Integer> latest = new HashMap<>();
    for (int i = 0; i < open.size(); i++) {
      Integer previous = latest.put(equivalence.apply(open.get(i).operation()), i);
      previousEquivalent[i] = previous == null ? -1 : previous;
    }
  }

  Result<S, O, R> run(long maxConfigurations, long deadlineNanos) {
    Status status = explore(maxConfigurations, deadlineNanos);
    return new Result<>(status, calls, seen.size() + 1L, List.copyOf(longest), longestState);
  }

  private Status explore(long maxConfigurations, long deadlineNanos) {
    push(Configuration.initial(specification.initial()));
    while (!path.isEmpty()) {
      Step step = path.getLast();
      if (step.configuration.base() == closed.size()) {
        return Status.FOUND;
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
        return Status.ABANDONED;
      }
    }
    return Status.EXHAUSTED;
  }

  private void push(Configuration<S> configuration) {
    Step step = new Step(configuration);
    int stateHash = configuration.state().hashCode();
    long firstReturn = Call.NEVER;
    int placed = configuration.base();
    boolean isDeadEnd = false;
    for (int i = configuration.base(); i < closed.size(); i++) {
      Call<O, R> call = closed.get(i);
      if (configuration.hasClosed(i)) {
        placed++;
        continue;
      }
      if (call.invoked() > firstReturn) {
        break;
      }
      firstReturn = Math.min(firstReturn, call.completed());
      S state = specification.after(configuration.state(), call);
      if (state != null) {
        step.candidates.add(call);
        step.next.add(configuration.withClosed(i, state));
      } else if (specification.isTooLate(configuration.state(), call)) {
        isDeadEnd = true;
      }
    }
    if (isDeadEnd) {
      step.candidates.clear();
      step.next.clear();
    } else {
      addOpenCandidates(configuration, firstReturn, step);
    }
    if (configuration.state().hashCode() != stateHash) {
      throw new IllegalStateException(
          "the model modified its state in place, so the search cannot backtrack;"
              + " return a modified copy instead");
    }
    step.placed = placed;
    path.addLast(step);
  }

  private void addOpenCandidates(Configuration<S> configuration, long firstReturn, Step step) {
    for (int i = 0; i < open.size(); i++) {
      Call<O, R> call = open.get(i);
      if (call.invoked() > firstReturn) {
        return;
      }
      int equivalentIndex = previousEquivalent[i];
      if (!configuration.hasOpen(i)
          && (equivalentIndex < 0 || configuration.hasOpen(equivalentIndex))) {
        S state = specification.after(configuration.state(), call);
        if (state != null && !state.equals(configuration.state())) {
          step.candidates.add(call);
          step.next.add(configuration.withOpen(i, state));
        }
      }
    }
  }

  /**
   * Saves the current order of operations, which cannot be extended, if it is the longest so far.
   */
  private void recordDeadEnd(Step end) {
    if (end.placed <= longestPlaced) {
      return;
    }
    longestPlaced = end.placed;
    longestState = end.configuration.state();
    longest = new ArrayList<>(path.size());
    for (Step step : path) {
      if (step != end) {
        longest.add(step.candidates.get(step.tried - 1));
      }
    }
  }
}
