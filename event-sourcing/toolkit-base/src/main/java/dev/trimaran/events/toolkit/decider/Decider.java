package dev.trimaran.events.toolkit.decider;

import java.util.List;
import java.util.function.BiFunction;

/**
 * The business logic of an application, expressed as functions without side effects.
 *
 * @param <C> the command type
 * @param <S> the type of the state that decisions are based on, which must be immutable. A command
 *     fails if {@link #decide} or {@link #evolve} changes its argument
 * @param <E> the event type
 * @see <a href="https://thinkbeforecoding.com/post/2021/12/17/functional-event-sourcing-decider">J.
 *     Chassaing, Functional event sourcing decider</a>
 */
public interface Decider<C, S, E> {

  /** Returns the state before the first event. */
  S initial();

  /**
   * Returns the events that the command produces, which may be none. To reject the command, throw
   * an exception.
   */
  List<E> decide(C command, S state);

  /** Returns the state that results from applying the event to the given state. */
  S evolve(S state, E event);

  /** Creates a decider from an initial state and two functions. */
  static <C, S, E> Decider<C, S, E> of(
      S initial, BiFunction<C, S, List<E>> decide, BiFunction<S, E, S> evolve) {
    return new Decider<>() {
      @Override
      public S initial() {
        return initial;
      }

      @Override
      public List<E> decide(C command, S state) {
        return decide.apply(command, state);
      }

      @Override
      public S evolve(S state, E event) {
        return evolve.apply(state, event);
      }
    };
  }
}
