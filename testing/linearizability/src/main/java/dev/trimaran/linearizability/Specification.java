package dev.trimaran.linearizability;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Defines which results are correct when operations are executed one at a time. Implement {@link
 * Model} if each operation has exactly one correct result. Implement this interface if several
 * results are correct, for example because the system generates IDs or revisions.
 *
 * @param <S> the state, which must be immutable and implement {@code equals} and {@code hashCode}
 *     by content
 * @param <O> the type of operations
 * @param <R> the type of results
 */
public interface Specification<S, O, R> {

  /** Returns the initial state, which must not be null. */
  S initial();

  /**
   * Returns the state after {@code call}, or null if the call's result is impossible in {@code
   * state}. If the call's outcome is unknown, there is no result to verify, and this method returns
   * the state after the operation has taken effect. Failed calls are never passed to this method.
   */
  @Nullable S after(S state, Call<O, R> call);

  /**
   * Returns whether the operation never changes the system. The checker removes irrelevant
   * read-only calls from a counterexample. The default is false.
   */
  default boolean isReadOnly(O operation) {
    return false;
  }

  /**
   * Returns the independent object that the operation accesses, such as a key or an account. The
   * calls for each key are checked separately, starting from {@link #initial}, which is much
   * faster. By default, all operations have the same key, the empty string.
   */
  default Object key(O operation) {
    return "";
  }

  /**
   * Returns whether the result of {@code call} is impossible in {@code state} and in every state
   * reachable from it. The search calls this method only for calls that have a result, and uses it
   * only to skip hopeless branches. The default is false.
   */
  default boolean isTooLate(S state, Call<O, R> call) {
    return false;
  }

  /**
   * Returns a function that maps interchangeable operations to equal values. Two operations with
   * unknown outcomes are interchangeable if no result in {@code history} can depend on which of the
   * two took effect. By default, only equal operations are interchangeable.
   */
  default Function<O, Object> equivalence(List<Call<O, R>> history) {
    return operation -> operation;
  }
}
