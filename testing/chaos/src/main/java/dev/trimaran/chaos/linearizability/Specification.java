package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Defines how a single key behaves when operations are applied to it one at a time. A specification
 * must treat values as opaque: it may only store them and compare them for equality.
 *
 * @param <S> the state, which must be immutable and implement {@code equals} and {@code hashCode}
 *     by content
 */
public interface Specification<S> {

  /** Returns the initial state. */
  S initial();

  /**
   * Returns the state after applying {@code operation} to {@code state}, or null if the operation's
   * response is impossible in that state. An operation without a response is always possible.
   */
  @Nullable S after(S state, Operation operation);

  /**
   * Returns whether the response of {@code operation} is impossible in {@code state} and in every
   * state reachable from it. The search calls this method only for operations that have a response,
   * and uses the result only to skip hopeless branches. An implementation may therefore always
   * return false.
   */
  default boolean isTooLate(S state, Operation operation) {
    return false;
  }
}
