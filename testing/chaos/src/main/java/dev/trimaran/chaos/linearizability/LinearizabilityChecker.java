package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Answer;
import dev.trimaran.chaos.history.History;
import dev.trimaran.chaos.history.Operation;
import dev.trimaran.linearizability.Call;
import dev.trimaran.linearizability.Checker;
import dev.trimaran.linearizability.Verdict.Inconclusive;
import dev.trimaran.linearizability.Verdict.Linearizable;
import dev.trimaran.linearizability.Verdict.Violation;
import java.util.List;

/**
 * Checks whether a history of key-value operations is linearizable, with the generic {@link
 * Checker}.
 *
 * @param <S> the state of one key
 */
public final class LinearizabilityChecker<S> {

  private final Checker<Operation, Answer> checker;

  private LinearizabilityChecker(Checker<Operation, Answer> checker) {
    this.checker = checker;
  }

  /** Creates a checker that runs on the calling thread. */
  public LinearizabilityChecker(Specification<S> specification, Budget budget) {
    this(
        Checker.of(new SpecificationAdapter<>(specification))
            .withMaxStates(budget.configurations())
            .withTimeout(budget.time()));
  }

  /** Returns a checker with the same settings that checks the keys in parallel. */
  public LinearizabilityChecker<S> inParallel() {
    return new LinearizabilityChecker<>(checker.inParallel());
  }

  /**
   * Checks the history. The verdict is {@link Verdict.Illegal} if the operations on any key are not
   * linearizable. Otherwise, it is {@link Verdict.Unknown} if the search for any key exceeded the
   * budget, and {@link Verdict.Legal} if no search did.
   */
  public Verdict check(History history) {
    return switch (checker.check(
        history.operations().stream().map(SpecificationAdapter::toCall).toList())) {
      case Linearizable<Operation, Answer> passed -> new Verdict.Legal(passed.searchStates());
      case Violation<Operation, Answer> violation -> illegal(violation);
      case Inconclusive<Operation, Answer> limit ->
          new Verdict.Unknown(
              "key %s: the search gave up after %s configurations of %s operations"
                  .formatted(limit.key(), limit.searchStates(), limit.calls()));
    };
  }

  /** The window consists of the operations that end after the first stuck operation has begun. */
  private static Verdict.Illegal illegal(Violation<Operation, Answer> violation) {
    String key = violation.key().toString();
    List<Operation> order = operations(violation.order());
    List<Operation> stuck = operations(violation.stuck());
    long from = stuck.stream().mapToLong(Operation::invoked).min().orElse(0);
    List<Operation> window =
        operations(violation.counterexample()).stream()
            .filter(operation -> operation.ended() >= from)
            .toList();
    return new Verdict.Illegal(
        key, window, order, Explanation.of(key, order, violation.state(), stuck));
  }

  private static List<Operation> operations(List<Call<Operation, Answer>> calls) {
    return calls.stream().map(SpecificationAdapter::toOperation).toList();
  }
}
