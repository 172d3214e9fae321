package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.History;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks whether a history is linearizable, one key at a time. This is sufficient because a history
 * is linearizable if and only if the operations on each key are linearizable (Herlihy and Wing,
 * theorem 1).
 *
 * @param <S> the state of one key
 */
public final class LinearizabilityChecker<S> {

  private final Specification<S> specification;
  private final Budget budget;
  private final boolean parallel;

  private LinearizabilityChecker(Specification<S> specification, Budget budget, boolean parallel) {
    this.specification = specification;
    this.budget = budget;
    this.parallel = parallel;
  }

  /** Creates a checker that runs on the calling thread. */
  public LinearizabilityChecker(Specification<S> specification, Budget budget) {
    this(specification, budget, false);
  }

  /** Returns a checker with the same settings that checks the keys in parallel. */
  public LinearizabilityChecker<S> inParallel() {
    return new LinearizabilityChecker<>(specification, budget, true);
  }

  /**
   * Checks the history. The verdict is {@link Verdict.Illegal} if the operations on any key are not
   * linearizable. Otherwise, it is {@link Verdict.Unknown} if the search for any key exceeded the
   * budget, and {@link Verdict.Legal} if no search did.
   */
  public Verdict check(History history) {
    long deadline = System.nanoTime() + budget.time().toNanos();
    List<Map.Entry<String, History>> keys = new ArrayList<>(history.byKey().entrySet());
    var stream = parallel ? keys.parallelStream() : keys.stream();
    List<Verdict> verdicts =
        stream.map(key -> check(key.getKey(), key.getValue(), deadline)).toList();
    long configurations = 0;
    Verdict worst = null;
    for (Verdict verdict : verdicts) {
      switch (verdict) {
        case Verdict.Illegal illegal -> {
          return illegal;
        }
        case Verdict.Unknown unknown -> worst = unknown;
        case Verdict.Legal legal -> configurations += legal.configurations();
      }
    }
    return worst != null ? worst : new Verdict.Legal(configurations);
  }

  private Verdict check(String key, History history, long deadline) {
    Search<S> search = new Search<>(specification, history);
    return switch (search.run(budget.configurations(), deadline)) {
      case FOUND -> new Verdict.Legal(search.configurations());
      case EXHAUSTED -> new Shrinker<>(specification, budget, deadline).illegal(key, history);
      case GIVEN_UP ->
          new Verdict.Unknown(
              "key "
                  + key
                  + ": the search gave up after "
                  + search.configurations()
                  + " configurations of "
                  + history.operations().size()
                  + " operations");
    };
  }
}
