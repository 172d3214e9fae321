package dev.trimaran.linearizability;

import java.util.List;

/**
 * The result of a linearizability check. Only {@link Linearizable} counts as a pass.
 *
 * @param <O> the type of operations
 * @param <R> the type of results
 */
public sealed interface Verdict<O, R> {

  /** Returns whether the history is proven linearizable. */
  default boolean isLinearizable() {
    return this instanceof Linearizable;
  }

  /**
   * The history is linearizable.
   *
   * @param searchStates the number of states that the search visited
   * @param <O> the type of operations
   * @param <R> the type of results
   */
  record Linearizable<O, R>(long searchStates) implements Verdict<O, R> {}

  /**
   * The calls for one key are not linearizable.
   *
   * <p>Earlier writes remain in the counterexample, because removing a write could create a
   * violation that did not occur. The explanation shows the last eight calls of the order.
   *
   * @param key the {@linkplain Specification#key key}
   * @param counterexample the shortest non-linearizable prefix of the key's history, without failed
   *     calls and irrelevant reads
   * @param order the longest valid order of calls from the counterexample
   * @param state the state after that order
   * @param stuck the calls of the counterexample that returned a result and cannot follow that
   *     order
   * @param explanation a readable explanation, which {@code toString} also returns
   * @param <O> the type of operations
   * @param <R> the type of results
   */
  record Violation<O, R>(
      Object key,
      List<Call<O, R>> counterexample,
      List<Call<O, R>> order,
      Object state,
      List<Call<O, R>> stuck,
      String explanation)
      implements Verdict<O, R> {

    @Override
    public String toString() {
      return explanation;
    }
  }

  /**
   * The search exceeded its timeout or its maximum number of states before it reached a result.
   *
   * @param key the {@linkplain Specification#key key} whose search was abandoned
   * @param searchStates the number of states that the search visited
   * @param calls the number of calls for the key
   * @param <O> the type of operations
   * @param <R> the type of results
   */
  record Inconclusive<O, R>(Object key, long searchStates, int calls) implements Verdict<O, R> {

    @Override
    public String toString() {
      return ("The check of %s is inconclusive: the search reached its limit after %s states for %s"
              + " calls. Record fewer concurrent calls or unknown outcomes, override key(), or raise"
              + " the limits with withMaxStates() and withTimeout().")
          .formatted(Explanation.subject(key), searchStates, calls);
    }
  }
}
