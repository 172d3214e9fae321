package dev.trimaran.chaos.linearizability;

import dev.trimaran.chaos.history.Operation;
import java.util.List;

/** The result of a linearizability check. Only {@link Legal} counts as a pass. */
public sealed interface Verdict {

  /** Returns whether the history is proven linearizable. */
  default boolean isLegal() {
    return this instanceof Legal;
  }

  /**
   * The history is linearizable.
   *
   * @param configurations the number of states that the search visited
   */
  record Legal(long configurations) implements Verdict {}

  /**
   * The history of {@code key} is not linearizable.
   *
   * @param window the smallest non-linearizable part that was found, in order of invocation
   * @param partial the longest valid order for a prefix of the history
   * @param explanation a readable explanation
   */
  record Illegal(String key, List<Operation> window, List<Operation> partial, String explanation)
      implements Verdict {

    @Override
    public String toString() {
      return explanation;
    }
  }

  /** The search exceeded its time or memory limit before it reached a result. */
  record Unknown(String reason) implements Verdict {}
}
