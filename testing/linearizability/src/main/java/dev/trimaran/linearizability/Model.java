package dev.trimaran.linearizability;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A sequential implementation of the system under test, in which each operation has exactly one
 * correct result. Results are compared with {@link Objects#deepEquals}.
 *
 * @param <S> the state, which must be immutable and implement {@code equals} and {@code hashCode}
 *     by content
 * @param <O> the type of operations
 * @param <R> the type of results
 */
public interface Model<S, O, R> extends Specification<S, O, R> {

  /**
   * The effect of one operation.
   *
   * @param state the state after the operation, which must not be null
   * @param result the correct result, or null if the operation returns null or nothing
   * @param <S> the state
   * @param <R> the type of results
   */
  record Step<S, R>(S state, @Nullable R result) {

    public Step {
      Objects.requireNonNull(
          state, "the state of a model must not be null; use Optional for an absent value");
    }
  }

  /** Returns the next state and the correct result. This method must not modify {@code state}. */
  Step<S, R> apply(S state, O operation);

  @Override
  default @Nullable S after(S state, Call<O, R> call) {
    Step<S, R> step = apply(state, call.operation());
    if (isReadOnly(call.operation()) && !step.state().equals(state)) {
      throw new IllegalStateException(
          "the model declares %s read-only, but it changes the state from %s to %s; correct isReadOnly"
              .formatted(call.operation(), state, step.state()));
    }
    boolean isPossible =
        call.outcome() == Call.Outcome.UNKNOWN || Objects.deepEquals(step.result(), call.result());
    return isPossible ? step.state() : null;
  }
}
