package dev.trimaran.raft.node.simulation.model;

import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Restored;

/**
 * A property that must always hold. It observes all events in order, and throws {@link Broken} on a
 * violation.
 */
public interface Invariant {

  /** A node starts from its recovered state. {@code node} still describes its previous state. */
  default void starting(NodeRecord node, Restored restored) {}

  /** A step was taken; called before its effects. */
  default void stepped(Step step) {}

  /** Called for each effect of a step, in order, before {@code step.node()} reflects it. */
  default void effect(Step step, Effect effect) {}

  /** Called once {@code step.node()} reflects all effects of the step. */
  default void settled(Step step) {}

  /** The state machine of a node applied a command, or was restored ({@code command} 0). */
  default void applied(Application application) {}

  /**
   * @param command unique number of the command
   * @param digest hash over all indexes and commands that led to the state
   */
  record Application(NodeRecord node, long index, long command, long digest) {}

  /** An invariant does not hold. */
  final class Broken extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final String invariant;

    public Broken(String invariant, String what) {
      super(invariant + ": " + what);
      this.invariant = invariant;
    }

    /** Returns the name of the violated invariant. */
    public String invariant() {
      return invariant;
    }
  }
}
