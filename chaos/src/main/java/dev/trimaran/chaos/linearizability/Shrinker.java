package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reduces a non-linearizable history to a small counterexample by truncating the history and
 * removing reads. Operations that are in progress at the point of truncation are given an unknown
 * outcome. Neither truncating nor removing reads can make a linearizable history non-linearizable,
 * so any violation in the result also exists in the original.
 */
final class Shrinker<S> {

  private static final int MAX_READ_REMOVAL_ATTEMPTS = 400;

  private final Specification<S> specification;
  private final Budget budget;
  private final long deadline;

  Shrinker(Specification<S> specification, Budget budget, long deadline) {
    this.specification = specification;
    this.budget = budget;
    this.deadline = deadline;
  }

  Verdict.Illegal illegal(String key, History history) {
    List<Operation> counterexample = withoutNeedlessReads(shortestPrefix(history.operations()));
    Search<S> search = new Search<>(specification, new History(counterexample));
    search.run(budget.configurations(), deadline);
    List<Operation> partial = search.longest();
    Set<Operation> placed = new HashSet<>(partial);
    List<Operation> stuck =
        counterexample.stream()
            .filter(candidate -> candidate.outcome() == Outcome.OK && !placed.contains(candidate))
            .toList();
    List<Operation> window = window(counterexample, stuck);
    return new Verdict.Illegal(
        key, window, partial, Explanation.of(key, partial, search.longestState(), stuck));
  }

  /**
   * Returns the operations that had not yet completed when the first of the {@code stuck}
   * operations was invoked. The stuck operations are those that the search could not fit into a
   * valid order.
   */
  private static List<Operation> window(List<Operation> all, List<Operation> stuck) {
    long from = stuck.stream().mapToLong(Operation::invoked).min().orElse(0);
    return all.stream()
        .filter(candidate ->
            candidate.ended() >= from
                && (candidate.outcome() != Outcome.INFO || !isReadOnly(candidate)))
        .toList();
  }

  private List<Operation> shortestPrefix(List<Operation> all) {
    List<Long> returns =
        all.stream()
            .filter(candidate -> candidate.outcome() == Outcome.OK)
            .map(Operation::ended)
            .sorted(Comparator.naturalOrder())
            .toList();
    int low = 0;
    int high = returns.size() - 1;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (illegal(prefix(all, returns.get(middle)))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return prefix(all, returns.get(high));
  }

  private static List<Operation> prefix(List<Operation> all, long end) {
    List<Operation> result = new ArrayList<>();
    for (Operation candidate : all) {
      if (candidate.invoked() < end && candidate.outcome() != Outcome.FAIL) {
        result.add(candidate.ended() <= end ? candidate : candidate.withoutOutcome());
      }
    }
    return result;
  }

  private List<Operation> withoutNeedlessReads(List<Operation> all) {
    List<Operation> kept = new ArrayList<>(all);
    kept.removeIf(candidate -> isReadOnly(candidate) && candidate.outcome() != Outcome.OK);
    List<Operation> reads = new ArrayList<>(kept.stream().filter(Shrinker::isReadOnly).toList());
    int chunk = Math.max(1, reads.size() / 2);
    int tries = 0;
    while (!reads.isEmpty() && tries++ < MAX_READ_REMOVAL_ATTEMPTS) {
      List<Operation> part = List.copyOf(reads.subList(0, Math.min(chunk, reads.size())));
      List<Operation> without = new ArrayList<>(kept);
      without.removeAll(part);
      if (illegal(without)) {
        kept = without;
        reads.removeAll(part);
      } else if (part.size() == 1) {
        reads.removeAll(part);
      } else {
        chunk = Math.max(1, part.size() / 2);
      }
    }
    return kept;
  }

  private static boolean isReadOnly(Operation operation) {
    return operation.command().isReadOnly();
  }

  private boolean illegal(List<Operation> operations) {
    return new Search<>(specification, new History(operations))
            .run(budget.configurations(), deadline)
        == Search.Result.EXHAUSTED;
  }
}
