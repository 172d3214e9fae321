package dev.trimaran.linearizability;

import dev.trimaran.linearizability.Call.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Reduces a non-linearizable history to a small counterexample by truncating the history and
 * removing reads. Calls that are in progress at the point of truncation are given an unknown
 * outcome. Neither truncating nor removing reads can make a linearizable history non-linearizable,
 * so any violation in the result also exists in the original. Removing a write could, so writes are
 * kept.
 */
final class Shrinker<S, O, R> {

  private static final int MAX_READ_REMOVAL_ATTEMPTS = 400;

  private final Specification<S, O, R> specification;
  private final long maxStates;
  private final long deadline;

  /** The search of the smallest history that is proven non-linearizable. */
  private Search.Result<S, O, R> best;

  Shrinker(
      Specification<S, O, R> specification,
      Search.Result<S, O, R> exhausted,
      long maxStates,
      long deadline) {
    this.specification = specification;
    this.best = exhausted;
    this.maxStates = maxStates;
    this.deadline = deadline;
  }

  Verdict.Violation<O, R> violation(Object key) {
    truncate();
    removeReads();
    Set<Call<O, R>> placed = new HashSet<>(best.order());
    List<Call<O, R>> stuck =
        best.calls().stream()
            .filter(call -> call.outcome() == Outcome.OK && !placed.contains(call))
            .toList();
    String explanation = Explanation.of(specification, key, best.order(), best.state(), stuck);
    return new Verdict.Violation<>(
        key, best.calls(), best.order(), best.state(), stuck, explanation);
  }

  /** Finds the shortest non-linearizable prefix by binary search over the completions. */
  private void truncate() {
    List<Call<O, R>> all = best.calls();
    long[] completions =
        all.stream()
            .filter(call -> call.outcome() == Outcome.OK)
            .mapToLong(Call::completed)
            .sorted()
            .toArray();
    int low = 0;
    int high = completions.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (keepIfViolation(prefix(all, completions[middle]))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
  }

  private List<Call<O, R>> prefix(List<Call<O, R>> all, long end) {
    return all.stream()
        .filter(call -> call.invoked() < end && call.outcome() != Outcome.FAILED)
        .map(call -> call.completed() <= end ? call : call.withUnknownOutcome())
        .filter(call -> call.outcome() == Outcome.OK || !isReadOnly(call))
        .toList();
  }

  /** Removes blocks of reads. The block size doubles after a success and halves after a failure. */
  private void removeReads() {
    List<Call<O, R>> reads =
        new ArrayList<>(best.calls().stream().filter(this::isReadOnly).toList());
    int size = Math.max(1, reads.size() / 2);
    for (int attempt = 0; !reads.isEmpty() && attempt < MAX_READ_REMOVAL_ATTEMPTS; attempt++) {
      List<Call<O, R>> block = reads.subList(0, Math.min(size, reads.size()));
      Set<Call<O, R>> removed = new HashSet<>(block);
      if (keepIfViolation(best.calls().stream().filter(call -> !removed.contains(call)).toList())) {
        size = 2 * block.size();
        block.clear();
      } else if (block.size() == 1) {
        block.clear();
      } else {
        size = block.size() / 2;
      }
    }
  }

  private boolean isReadOnly(Call<O, R> call) {
    return specification.isReadOnly(call.operation());
  }

  private boolean keepIfViolation(List<Call<O, R>> calls) {
    if (calls.equals(best.calls())) {
      return true;
    }
    Search.Result<S, O, R> result = new Search<>(specification, calls).run(maxStates, deadline);
    boolean isViolation = result.status() == Search.Status.EXHAUSTED;
    if (isViolation) {
      best = result;
    }
    return isViolation;
  }
}
